import { FileError } from '../../../os/files/file-system.ts';
import type { Tool } from '../../tool.ts';
import { defineTool, type Input, type Invocation, ToolError } from '../support/invocation.ts';
import { directoryName, joinPath } from '../support/paths.ts';
import { Editor } from './editor.ts';

/** Like the real tool, this renames a new file over the old one, so it needs a writable directory. */
function replaceFile(call: Invocation, name: string, text: string): void {
  const { files } = call;
  const [path, suffix] = [call.path(name), call.value('i') ?? ''];
  const { mode, uid, gid } = call.stat(name);
  const temporary = joinPath(directoryName(name), 'sedAbC123');
  const isCreated = call.succeeds(
    `couldn't open temporary file ${temporary}`,
    () => call.write(temporary, text),
    `can't create temp file '${name}XXXXXX'`,
  );
  if (!isCreated) throw new ToolError('', call.wording(4, 1));
  files.chmod(call.path(temporary), mode);
  if (files.user.uid === 0) files.chown(call.path(temporary), uid, gid);
  try {
    if (suffix !== '') files.rename(path, path + suffix);
    files.rename(call.path(temporary), path);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    files.remove(call.path(temporary));
    throw new ToolError(
      call.wording(`cannot rename ${temporary}`, `can't move '${temporary}' to '${name}'`) +
        `: ${error.message}`,
      call.wording(4, 1),
    );
  }
}

export const sed: Tool = defineTool(
  {
    short: 'e:f:i::nErsuz',
    long: 'expression=e file=f in-place=i quiet=n silent=n regexp-extended=E separate=s unbuffered=u null-data=z',
    notSimulated: 'l',
    gnuOnly: 'uz',
  },
  (call) => {
    const hasScript = call.has('e', 'f');
    if (!hasScript && call.operands.length === 0)
      throw new ToolError('usage: sed [OPTION]... SCRIPT [FILE]...');
    const fromFiles = call.values('f').map((name) => call.tryRead(name, "couldn't open file %s") ?? '');
    if (call.exitCode !== 0) return call.exitCode;
    const editor = new Editor(
      call,
      (hasScript ? [...call.values('e'), ...fromFiles] : call.operands.slice(0, 1)).join('\n'),
    );
    const names = call.operands.slice(hasScript ? 0 : 1);
    if (call.has('i') && names.length === 0) throw new ToolError('no input files');
    const inputs = [...call.inputs(names, "can't read %s")];
    const readCode = call.exitCode === 0 ? 0 : call.wording(2, 1);
    for (const stream of call.has('i', 's') ? inputs.map((input) => [input]) : [inputs]) {
      if (editor.quitCode !== undefined) break;
      if (call.has('i')) replaceFile(call, (stream[0] as Input).name, editor.edit(stream));
      else call.out(editor.edit(stream));
    }
    return editor.quitCode || readCode;
  },
);
