/** `orrery images`, which changes the registry of declared images. */
import { describeLimit, LIMITS } from '../../../../base/limits.ts';
import { suggestion } from '../../../../base/schema/english.ts';
import { alignColumns } from '../../../../kube/printers/print-table.ts';
import { keyOfName, readImageFile } from '../../../os/declared-images/image-file.ts';
import type { DeclaredImage, Registry } from '../../../os/declared-images/registry.ts';
import { warningsOf } from '../../../os/declared-images/warnings.ts';
import { readLocalFile } from '../local-files.ts';
import { fail, print, printNotice } from '../script.ts';
import type { Script, Shell } from '../types.ts';

const PROBLEMS_MAX = 20;

const USAGE = `orrery images declares how your own images behave, because the simulated cluster cannot run them.

Usage:
  orrery images load FILE     Declare the images in a YAML file, or in standard input with "-"
  orrery images list          List the declared images and their tags
  orrery images unload NAME   Remove an image's declaration

Example file:
  images:
    alice/hello:
      ports: 8080
      responses:
        /: "Hello from \${HOSTNAME}, version \${IMAGE_TAG}\\n"
        /healthz: ok
        /work: { body: done, cpuTime: 50ms }
      requestLog: "request \${REQUEST_COUNT}: \${REQUEST_METHOD} \${REQUEST_URI}"
      tags:
        v1:
        unhealthy:
          responses:
            /healthz: [ok, { after: 15s, status: 500 }]
        crashing:
          logs: cannot open config.json
          exit: { code: 1, after: 2s }

"startup: 10s" delays the ports, and "memory: 64Mi" sets the memory use. Other tags fail to pull.
See "Declare your own images" in the manual (docs/reference/images.md).`;

const tagsOf = ({ tags }: DeclaredImage): string => [...tags.keys()].join(', ');

function* load(shell: Shell, registry: Registry, path: string): Script {
  const source = readLocalFile(shell, path);
  if (source === undefined) return yield* fail(`error: ${path}: no such file`);
  const read = readImageFile(path === '-' ? 'STDIN' : path, source);
  if ('problems' in read) {
    const lines = read.problems.map(({ file, line, text }) => `error: ${file}:${line}: ${text}`);
    return yield* fail(lines.slice(0, PROBLEMS_MAX).join('\n'));
  }
  if (new Set([...registry.keys(), ...read.images.keys()]).size > LIMITS.declaredImages)
    return yield* fail(
      `error: ${path} would exceed ${describeLimit(LIMITS.declaredImages, 'declared images')}`,
    );
  for (const warning of [...read.images.values()].flatMap(warningsOf).slice(0, PROBLEMS_MAX))
    yield* printNotice(`Warning: ${warning}`);
  for (const [key, image] of read.images) {
    yield { do: 'declare image', key, image };
    yield* print(`image "${image.name}" ${registry.has(key) ? 'replaced' : 'declared'} (${tagsOf(image)})`);
  }
  const isReplacement = [...read.images.keys()].some((key) => registry.has(key));
  yield* print(
    isReplacement
      ? 'Running containers do not change. A node keeps a tag that it has pulled, unless imagePullPolicy is Always.'
      : 'Running containers do not change. New ones use the declaration.',
  );
  return 0;
}

function* unload(registry: Registry, name: string): Script {
  const key = keyOfName(name) ?? '';
  if (!registry.has(key)) {
    const names = [...registry.values()].map((image) => image.name);
    return yield* fail(`error: no image named "${name}" is declared${suggestion(name, names)}`);
  }
  yield { do: 'declare image', key, image: null };
  yield* print(`image "${name}" removed`);
  return 0;
}

function* show(text: string): Script {
  yield* print(text);
  return 0;
}

function list(registry: Registry): Script {
  const rows = [...registry.values()].map((image) => [image.name, tagsOf(image)]);
  return show(rows.length === 0 ? 'No images are declared.' : alignColumns([['IMAGE', 'TAGS'], ...rows]));
}

export function imagesCommand(shell: Shell, words: readonly string[]): Script {
  const [verb = 'help', operand, ...extra] = words;
  const { registry = new Map() } = shell;
  if (verb === 'help' || words.includes('-h') || words.includes('--help')) return show(USAGE);
  if (verb === 'list' && operand === undefined) return list(registry);
  if ((verb !== 'load' && verb !== 'unload') || operand === undefined || extra.length > 0)
    return fail(`error: expected "load FILE", "list" or "unload NAME"\n\n${USAGE}`);
  // Otherwise a student could declare the broken image of a lab to be healthy.
  if (shell.isStudent) return fail('error: in a lab, only the setup can declare images');
  return verb === 'load' ? load(shell, registry, operand) : unload(registry, operand);
}
