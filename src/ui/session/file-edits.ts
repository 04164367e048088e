/**
 * What the user has typed in the Editor, on top of the terminal's disk. Typing is a draft, and becomes one action
 * just before the next command. A draft counts only while the file has the version that it started from.
 */
import { createStore } from 'zustand/vanilla';
import { LIMITS } from '../../base/limits.ts';
import type { Action } from '../../protocol/action.ts';
import { type FileVersions, versionOf } from '../../protocol/editable-files.ts';
import { HOME, UPLOAD } from '../../protocol/terminal.ts';
import type { KubectlDetail } from '../../protocol/view-state.ts';
import type { Draft } from '../storage/drafts.ts';
import { commandsIn } from '../trace/terminal-commands.ts';
import { labRulesOf, lessonOf } from './place.ts';
import { whenApplied } from './player/load-chapter.ts';
import { draftsOf } from './session-drafts.ts';
import type { Session } from './session.ts';

type Line = Extract<Action, { kind: 'kubectl' }>;
export type Files = Readonly<Record<string, string>>;

/** A draft's `base` is a version, or one of these. A saved draft is kept in case its action is undone. */
const NEW_FILE = 'new';
const SAVED = 'saved';
const CACHED_TEXTS_MAX = 300;

export const isTooLarge = (text: string): boolean => text.length > LIMITS.fileSizeInBytes;

const nameInUpload = (path: string): string =>
  path.startsWith(`${HOME}/`) ? path.slice(HOME.length + 1) : path;

/** Files on the terminal's disk by absolute path. Without `paths`, all YAML and JSON files. */
export function readTerminalFiles(session: Session, atUs: number, paths?: readonly string[]): Promise<Files> {
  return new Promise((done) => {
    session.ask({ kind: 'terminal-files', atUs: Math.floor(atUs), ...(paths && { paths }) }, (update) => {
      if (update.kind === 'terminal-files') done(update.files);
      return update.kind === 'terminal-files';
    });
  });
}

export class FileEdits {
  /** Counts the changes that the playhead does not report. */
  readonly revision = createStore(() => 0);
  readonly #session: Session;
  /** By version. */
  readonly #texts = new Map<string, string>();
  /** The versions that are on their way to the disk. */
  #saving: FileVersions = {};
  #terminal: KubectlDetail | undefined;
  #pendingSave: Promise<void> | undefined;

  constructor(session: Session) {
    this.#session = session;
  }

  /** At the instant where a command would run. It stays as it was while the cluster is being restored. */
  get terminal(): KubectlDetail | undefined {
    const { wholeTrace, player, state } = this.#session;
    const detail = state.isRestoring ? undefined : wholeTrace.viewStateAt('kubectl', player.nowUs)?.detail;
    if (detail?.kind === 'kubectl') this.#terminal = detail;
    return this.#terminal;
  }

  get paths(): readonly string[] {
    return Object.keys({ ...this.terminal?.fileVersions, ...this.#saving, ...this.unsaved });
  }

  get unsaved(): Files {
    const prefix = this.draftNameOf('');
    const paths = draftsOf(this.#session)
      .names()
      .flatMap((name) => (name.startsWith(prefix) ? name.slice(prefix.length) : []));
    return Object.fromEntries(
      paths.flatMap((path) => {
        const draft = this.#draftOf(path);
        return draft?.base === this.versionAt(path) ? [[path, draft.text]] : [];
      }),
    );
  }

  /** A lesson has another disk, which must not take the Playground's new files. */
  draftNameOf(path: string): string {
    return `file.${lessonOf(this.#session.state) ?? ''} ${path}`;
  }

  versionAt(path: string): string {
    return this.#saving[path] ?? this.terminal?.fileVersions?.[path] ?? NEW_FILE;
  }

  /** Undefined until `load` has read it. */
  textOf(path: string): string | undefined {
    const draft = this.#draftOf(path);
    const version = this.versionAt(path);
    return draft?.base === version ? draft.text : this.#texts.get(version);
  }

  async load(paths: readonly string[]): Promise<void> {
    const missing = paths.filter((path) => this.textOf(path) === undefined);
    if (missing.length === 0) return;
    const files = await readTerminalFiles(this.#session, this.#session.player.nowUs, missing);
    if (this.#texts.size > CACHED_TEXTS_MAX) {
      const current = new Set(this.paths.map((path) => this.versionAt(path)));
      for (const version of this.#texts.keys()) if (!current.has(version)) this.#texts.delete(version);
    }
    for (const text of Object.values(files)) this.#texts.set(versionOf(text), text);
    this.#notify();
  }

  /** `base` is the version that the user saw. Text that was on offer stays on offer. */
  write(path: string, text: string, base = this.versionAt(path)): void {
    if (this.offeredText(path) !== undefined && this.#draftOf(path)?.base !== base)
      draftsOf(this.#session).setAside(this.draftNameOf(path));
    this.#writeDraft(path, versionOf(text) === base ? undefined : { base, text });
  }

  discard(path: string): void {
    this.#writeDraft(path, undefined);
  }

  /** Typing that the file lacks: it was based on another version, or its save is not on this branch. */
  offeredText(path: string): string | undefined {
    const draft = this.#draftOf(path);
    const version = this.versionAt(path);
    if (draft === undefined || draft.base === version || versionOf(draft.text) === version) return undefined;
    return draft.base === SAVED && this.#isOnBranch(path, draft.text) ? undefined : draft.text;
  }

  /** The action that would save the typing. Undefined if there is none. */
  get saveAction(): Line | undefined {
    const files = this.#savable.map(([path, text]) => [nameInUpload(path), text] as const);
    if (files.length === 0) return undefined;
    return {
      kind: 'kubectl',
      session: UPLOAD,
      line: UPLOAD,
      files: Object.fromEntries(files),
      isTyped: true,
    };
  }

  /** Resolves when the trace shows the files. */
  save(): Promise<void> {
    const action = this.saveAction;
    if (action === undefined) return this.#pendingSave ?? Promise.resolve();
    const saving = this.#session
      .whenCurrent(action, () => this.#save())
      .finally(() => {
        if (this.#pendingSave === saving) this.#pendingSave = undefined;
      });
    this.#pendingSave = saving;
    return saving;
  }

  /** The `save` that is under way. Closing the session before it ends would lose its action. */
  get pendingSave(): Promise<void> | undefined {
    return this.#pendingSave;
  }

  /** Saves the typing, and then runs a line. Otherwise it is `Session.actAsIs`. */
  run(action: Action): Promise<void> {
    const session = this.#session;
    return session.whenCurrent(action, async () => {
      const { placeSignal } = session;
      if (this.saveAction !== undefined) await this.#save();
      if (!placeSignal.aborted) await session.actAsIs(action);
    });
  }

  /** Runs a line such as `mv` outside the user's terminals, and reports its error. */
  async runQuietly(action: Line): Promise<boolean> {
    await this.run(action);
    await whenApplied(this.#session);
    return this.#hasSucceeded(action.line);
  }

  get #savable(): readonly (readonly [string, string])[] {
    return Object.entries(this.unsaved).filter(([, text]) => !isTooLarge(text));
  }

  async #save(): Promise<void> {
    const session = this.#session;
    // An action may return to the present, where the files can differ.
    session.player.beforeAction();
    const action = this.saveAction;
    if (action === undefined) return;
    const files = this.#savable.map(([path, text]) => ({ path, text, base: this.versionAt(path) }));
    const sent = session.actAsIs(action);
    const versions = Object.fromEntries(files.map(({ path, text }) => [path, versionOf(text)]));
    this.#saving = { ...this.#saving, ...versions };
    for (const { text } of files) this.#texts.set(versionOf(text), text);
    this.#notify();
    await sent;
    await whenApplied(session);
    this.#saving = Object.fromEntries(
      Object.entries(this.#saving).filter(([path, version]) => versions[path] !== version),
    );
    // Until the action is in the journal, the draft is the only copy: the session may close or drop its input.
    const isSaved =
      this.#hasSucceeded(UPLOAD) && files.every(({ path, text }) => this.#isOnBranch(path, text));
    for (const { path, text, base } of files) {
      const draft = this.#draftOf(path);
      if (!isSaved) this.#writeDraft(path, { base, text: draft?.text ?? text });
      else if (draft?.base === base && draft.text === text) this.#writeDraft(path, { base: SAVED, text });
    }
    this.#notify();
  }

  #isOnBranch(path: string, text: string): boolean {
    const { branches, branch } = this.#session.state;
    const journal = branches.find(({ id }) => id === branch)?.journal ?? [];
    return journal.some(
      ({ action }) => action.kind === 'kubectl' && action.files?.[nameInUpload(path)] === text,
    );
  }

  #hasSucceeded(line: string): boolean {
    const { wholeTrace, player } = this.#session;
    const command = commandsIn(wholeTrace.logsOf(UPLOAD, player.nowUs)).findLast(
      ({ prompt }) => prompt.text === line,
    );
    const error = command?.output.find(({ stream }) => stream === 'stderr')?.text;
    if (error !== undefined)
      this.#session.say({
        id: 'file',
        tone: 'problem',
        text: { code: 'storage.file.failed', params: { error } },
      });
    return error === undefined;
  }

  #draftOf(path: string): Draft | undefined {
    return draftsOf(this.#session).read(this.draftNameOf(path));
  }

  #writeDraft(path: string, draft: Draft | undefined): void {
    draftsOf(this.#session).write(this.draftNameOf(path), draft);
    this.#notify();
  }

  #notify(): void {
    this.revision.setState((count) => count + 1, true);
  }
}

const editsBySession = new WeakMap<Session, FileEdits>();

export function fileEditsOf(session: Session): FileEdits {
  const edits = editsBySession.get(session) ?? new FileEdits(session);
  editsBySession.set(session, edits);
  return edits;
}

/** In the past, a save would start a branch that the student has not asked for. A stopped engine never ends one. */
export const canSaveInLab = ({ state, playhead }: Session): boolean =>
  labRulesOf(state) !== undefined && state.replay === null && !playhead.isInPast && state.engine !== 'broken';

/** A lab's checks read the disk, and an exam may end without another command. */
export function saveInLab(session: Session): void {
  if (canSaveInLab(session)) void fileEditsOf(session).save();
}
