/** Starts a program on a machine. It is a part of the world until it ends. */
import type { MachineProgramConfig } from '../../../wires/machine.ts';
import { absolute } from '../../../os/files/paths.ts';
import { readLocalFile } from '../local-files.ts';
import { type Draft, putJob } from './draft.ts';
import type { Job } from './state.ts';

export function launchOnMachine(draft: Draft, job: Job): void {
  const { invocation } = job;
  const { machine, words, cwd, files, environment } = invocation;
  const running = new Set([...draft.state.jobs.values()].map(({ process }) => process));
  let id = `ssh/${machine}/${job.session}`;
  for (let n = 2; running.has(id); n += 1) id = `ssh/${machine}/${job.session}.${n}`;
  const named = words.flatMap((word) => {
    const text = readLocalFile(invocation, word);
    return text === undefined ? [] : [[absolute(word, cwd), text] as const];
  });
  const config: MachineProgramConfig = {
    terminal: draft.config.id,
    machine,
    argv: [job.name, ...words],
    stdin: files['-'] ?? null,
    cwd,
    variables: environment.variables,
    files: Object.fromEntries(named),
    disk: invocation.disk,
  };
  draft.context.launch({ id, kind: 'machine-program', config, links: [] });
  putJob(draft, { ...job, process: id });
}
