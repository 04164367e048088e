/**
 * The Code tab edits the JavaScript files in the terminal's home directory. A draft holds the edits until Load saves
 * them. Afterwards its `base` is its text, and it is only a copy for clusters that lack the file.
 */
import type { KubeObject } from '../../../../kube/json/value.ts';
import {
  type Extension,
  extensionOf,
  EXTENSIONS_NAMESPACE,
  fileNameOf,
} from '../../../../protocol/addons/extensions.ts';
import { HOME, type SourceFile, UPLOAD } from '../../../../protocol/terminal.ts';
import { lessonOf } from '../../../session/place.ts';
import { draftsOf } from '../../../session/session-drafts.ts';
import type { Session } from '../../../session/session.ts';
import { terminalContextAt } from '../../../widgets/terminal-input/terminal-context.ts';

export const TERMINAL = 't1';
export const EXTENSIONS_PREFIX = `configmaps/${EXTENSIONS_NAMESPACE}/`;

export interface CodeFile {
  readonly name: string;
  readonly draftName: string;
  readonly text: string;
  readonly loaded: Extension | undefined;
  readonly onDisk: SourceFile | undefined;
  /** The draft's edits have been saved, so the editor can follow the playhead again. */
  readonly wasJustSaved: boolean;
  /** `changed`: saving would overwrite an edit from the terminal. `open`: vi or nano would overwrite this one. */
  readonly conflict: 'changed' | 'open' | null;
}

const pathOf = (name: string): string => `${HOME}/${fileNameOf(name)}`;

/** A lesson shows its own code, not the Playground's draft of the same name. */
export const codeScopeOf = (lesson: string | null): string => (lesson === null ? 'code' : `code.${lesson}`);

export function terminalFilesAt(trace: Session['trace'], us: number) {
  const detail = trace.viewStateAt('kubectl', us)?.detail;
  const { sourceFiles = [], sessions = [] } = detail?.kind === 'kubectl' ? detail : {};
  return {
    sourceFiles,
    openPaths: sessions.flatMap(({ editor }) => (editor?.host === '' ? editor.path : [])),
  };
}

/** The loaded code can be newer than the file: in earlier releases, Load did not always save it. */
function versionsOf({ trace, playhead, state }: Session, name: string) {
  const { sourceFiles, openPaths } = terminalFilesAt(trace, playhead.us);
  const onDisk = sourceFiles.find((file) => file.name === name);
  const configMap = trace.objectAt(EXTENSIONS_PREFIX + name, playhead.us);
  const loaded = configMap && extensionOf(configMap.object as KubeObject);
  const loadedAtEpochSeconds = state.epochSeconds + Math.floor((configMap?.atUs ?? 0) / 1_000_000);
  const isLoadedNewer = loaded !== undefined && loadedAtEpochSeconds > (onDisk?.modifiedAtEpochSeconds ?? 0);
  const newest = isLoadedNewer ? loaded.source : onDisk?.text;
  return { onDisk, loaded, newest, isOpen: openPaths.includes(pathOf(name)) };
}

const hasUnseenEdit = (onDisk: SourceFile | undefined, ...seen: readonly (string | undefined)[]): boolean =>
  onDisk !== undefined && !onDisk.isSupplied && !seen.includes(onDisk.text);

export function readCodeFile(session: Session, name: string): CodeFile {
  const draftName = `${codeScopeOf(lessonOf(session.state))}/${name}`;
  const { onDisk, loaded, newest, isOpen } = versionsOf(session, name);
  const draft = draftsOf(session).read(draftName) ?? { base: '', text: '' };
  const hasEdits = draft.base !== draft.text;
  const text = hasEdits ? draft.text : (newest ?? draft.text);
  const wasJustSaved = hasEdits && text === newest && text === (onDisk?.text ?? text);
  const isChanged = hasUnseenEdit(onDisk, text, hasEdits ? draft.base : undefined);
  const conflict = isOpen ? 'open' : isChanged ? 'changed' : null;
  return { name, draftName, text, loaded, onDisk, wasJustSaved, conflict };
}

function writeDraft(session: Session, draftName: string, text: string, base = ''): void {
  // Equal values would mean that there are no edits.
  draftsOf(session).write(draftName, { base: base === text ? `${base}\0` : base, text });
}

/** A conflict stays while the user types, until an edit `resolves` it. */
export function editCodeFile(session: Session, shown: CodeFile, text: string, resolves = false): void {
  const { draftName, onDisk, text: before } = shown;
  const draft = draftsOf(session).read(draftName);
  const earlierBase = draft?.base === draft?.text ? undefined : draft?.base;
  writeDraft(session, draftName, text, resolves || before === onDisk?.text ? onDisk?.text : earlierBase);
}

/** Reads the file again, because the user may have typed since it was rendered. */
export function markSaved(session: Session, { name }: CodeFile): void {
  const { draftName, text, wasJustSaved } = readCodeFile(session, name);
  if (wasJustSaved) draftsOf(session).write(draftName, { base: text, text });
}

export function deleteCodeFile(session: Session, name: string): void {
  const { draftName, onDisk } = readCodeFile(session, name);
  draftsOf(session).write(draftName, undefined);
  if (onDisk !== undefined) void session.kubectl(`rm ${pathOf(name)}`, UPLOAD);
}

/** Saves and loads a file in one action. Returns the command, or null if a conflict has to be resolved first. */
export function loadCodeFile(
  session: Session,
  { name, draftName, text, onDisk, conflict }: CodeFile,
): string | null {
  if (conflict !== null) return null;
  // An action may return to the present, where the file can differ from the one on screen.
  session.player.beforeAction();
  const present = versionsOf(session, name);
  if (present.isOpen || hasUnseenEdit(present.onDisk, text, onDisk?.text)) {
    writeDraft(session, draftName, text, onDisk?.text);
    return null;
  }
  const { cwd, machine } = terminalContextAt(session, TERMINAL);
  const path = cwd === HOME && machine === '' ? fileNameOf(name) : pathOf(name);
  const line = `orrery load ${path}`;
  void session.act({ kind: 'kubectl', session: TERMINAL, line, files: { [path]: text }, overwrites: true });
  return line;
}
