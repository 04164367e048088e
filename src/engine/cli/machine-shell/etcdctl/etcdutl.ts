/** `etcdutl snapshot status`: reads a file that `etcdctl snapshot save` wrote. Models etcd etcdutl/snapshot. */
import { flagValue, parseFlags } from '../../../../base/getopt.ts';
import { absolute } from '../../../os/files/paths.ts';
import { fail, print, type Program } from '../program.ts';
import { boxed, sizeText } from './output.ts';
import type { SavedSnapshot } from './maintenance.ts';

export const etcdutl: Program = function* etcdutlProgram(run) {
  const flags = parseFlags(run.args, { values: { 'write-out': ['w'] }, switches: {} });
  const [group, verb, path] = flags.operands;
  if (group !== 'snapshot' || verb !== 'status')
    return yield* fail('kube-orrery: of etcdutl only snapshot status is simulated');
  if (path === undefined) return yield* fail('Error: snapshot status requires exactly one argument', 128);
  const text = run.files[absolute(path, run.cwd)];
  if (text === undefined) return yield* fail(`Error: stat ${path}: no such file or directory`);
  if (!text.startsWith('{"hash":')) return yield* fail('Error: invalid database');
  const { hash, revision, totalKey, totalSize, version } = JSON.parse(text) as SavedSnapshot;
  const cells = [hash.toString(16), String(revision), String(totalKey), sizeText(totalSize), version];
  const format = flagValue(flags, 'write-out') ?? 'simple';
  if (format === 'json') yield* print(JSON.stringify({ hash, revision, totalKey, totalSize, version }));
  else if (format === 'table')
    yield* print(boxed(['HASH', 'REVISION', 'TOTAL KEYS', 'TOTAL SIZE', 'STORAGE VERSION'], [cells]));
  else yield* print(cells.join(', '));
  return 0;
};
