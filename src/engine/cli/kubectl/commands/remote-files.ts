/** Downloads the addresses that `-f` names. Models readHttpWithRetries of cli-runtime resource/visitor.go. */
import { downloadAddressOf } from '../../../../protocol/download.ts';
import { statusLine } from '../../../os/http-servers/http-text.ts';
import { type CommandLine, listOfFlag } from '../command-line.ts';
import { download } from '../download.ts';
import { fail } from '../script.ts';
import type { Script, Shell } from '../types.ts';

export function* withRemoteFiles(line: CommandLine, shell: Shell, command: (shell: Shell) => Script): Script {
  let { files } = shell;
  for (const name of shell.canDownload ? listOfFlag(line, 'filename') : []) {
    const url =
      /^https?:\/\//.test(name) && !Object.hasOwn(files, name) ? downloadAddressOf(name) : undefined;
    if (url === undefined) continue;
    const got = yield* download(url);
    if (typeof got === 'string') return yield* fail(got);
    if (got.status !== 200) {
      const status = statusLine(got.status, undefined).replace(/^\S+ /, '');
      return yield* fail(
        `error: unable to read URL "${name}", server reported ${status}, status code=${got.status}`,
      );
    }
    files = { ...files, [name]: got.text };
  }
  return yield* command({ ...shell, files });
}
