import { splitLabFile } from '../format/lab-file.ts';
import type { Lab } from '../format/lab.ts';
import { readLab, type ReadLab } from '../format/read-lab.ts';

export function readLabText(content: string, seed = 0): ReadLab {
  const { source, problems } = splitLabFile('my.lab', content);
  return problems.length > 0 ? { lab: undefined, problems } : readLab(source, seed);
}

/** A lab from a plan, with a label for each check that is written as `  NAME:` under `checks`. */
export function labOf(plan: string, seed = 0): Lab {
  const checks = /^checks:\n((?: .*\n)*)/m.exec(`${plan}\n`)?.[1] ?? '';
  const labels = [...checks.matchAll(/^ {2}([\w-]+):/gm)].map(([, id]) => `## check.${id}\n${id}`);
  const { lab, problems } = readLabText(
    [plan, '--- en', '# Title', '## task', 'Task', ...labels].join('\n'),
    seed,
  );
  if (lab === undefined) throw new Error(JSON.stringify(problems));
  return lab;
}
