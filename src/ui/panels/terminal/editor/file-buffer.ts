/** The text in the file editor, and its saving and closing. It knows neither React nor CodeMirror. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { normalizeLines } from '../../../../base/encoding/user-text.ts';
import type { EditorRequest, OpenFile } from '../../../../protocol/terminal.ts';
import type { Draft, Drafts } from '../../../storage/drafts.ts';

export type Question = { readonly kind: 'unsaved' } | { readonly kind: 'name'; readonly closes: boolean };

export interface BufferState {
  readonly file: OpenFile;
  /** Without the final newline, as in vi. */
  readonly text: string;
  readonly isSaving: boolean;
  readonly question: Question | null;
  readonly notice: 'restored' | 'quitRefused' | null;
  /** Unsaved text from an earlier version of the file or another tab, which the user may restore. */
  readonly olderDraft: string | null;
}

const toBuffer = (text: string): string => normalizeLines(text).replace(/\n$/, '');
const draftNameOf = ({ host, path }: OpenFile): string => `${host}:${path}`;
const toFile = (text: string): string => (text === '' ? '' : `${text}\n`);

export const isModified = ({ file, text }: BufferState): boolean => text !== toBuffer(file.text);

function withDraft(file: OpenFile, drafts: Drafts): Pick<BufferState, 'text' | 'notice' | 'olderDraft'> {
  const saved = toBuffer(file.text);
  const found = drafts.read(draftNameOf(file));
  const draft = found?.text === saved ? undefined : found;
  const isCurrent = draft?.base === file.text;
  return {
    text: isCurrent ? draft.text : saved,
    notice: isCurrent ? 'restored' : null,
    olderDraft: (isCurrent ? undefined : draft?.text) ?? drafts.otherText(draftNameOf(file)) ?? null,
  };
}

/** What `:w` would write, also while the editor is not shown. Undefined if the file is unchanged. */
export function unwrittenTextOf(file: OpenFile, drafts: Drafts): string | undefined {
  const { text, notice } = withDraft(file, drafts);
  return notice === 'restored' ? toFile(text) : undefined;
}

export class FileBuffer {
  readonly store: StoreApi<BufferState>;
  readonly #drafts: Drafts;
  readonly #send: (request: EditorRequest) => void;
  #hasQuit = false;
  /** The engine takes one request at a time, so `:w` and then `:q` must wait for each other. */
  #afterSave: (() => void) | null = null;
  #textSavedOnClose: string | null = null;

  constructor(file: OpenFile, drafts: Drafts, send: (request: EditorRequest) => void) {
    this.#drafts = drafts;
    this.#send = send;
    this.store = createStore<BufferState>(() => ({
      file,
      isSaving: false,
      question: null,
      ...withDraft(file, drafts),
    }));
    if (!drafts.hasArrived) void drafts.arrived.then(() => this.#takeLateDraft());
  }

  get state(): BufferState {
    return this.store.getState();
  }

  /** An unchanged file keeps its exact bytes. */
  get content(): string {
    return isModified(this.state) ? toFile(this.state.text) : this.state.file.text;
  }

  /** It is saving or closing. */
  get isBusy(): boolean {
    return this.state.isSaving || this.#hasQuit;
  }

  /** It will close unless the save fails, so further keys are the shell's. */
  get isClosing(): boolean {
    return this.#hasQuit || (this.state.isSaving && this.#textSavedOnClose !== null);
  }

  /** `kubectl edit` reopens a file before the previous editor has dropped the draft that it saved. */
  dropSavedDraft(): void {
    const name = draftNameOf(this.state.file);
    if (this.#drafts.read(name) === undefined)
      this.store.setState({ olderDraft: this.#drafts.otherText(name) ?? null });
  }

  setText(text: string): void {
    if (text === this.state.text) return;
    this.store.setState({ text, notice: null });
    this.#keepDraft();
  }

  /** The engine's state has changed, because a save has ended or the playhead has moved. */
  setFile(file: OpenFile): void {
    const before = this.state;
    if (file.saves === before.file.saves) return;
    const followsFile = !before.isSaving && !isModified(before);
    if (file.path !== before.file.path) this.#writeDraft(before.file, undefined);
    this.store.setState({ file, isSaving: false, ...(followsFile && { text: toBuffer(file.text) }) });
    this.#textSavedOnClose = null;
    this.#keepDraft();
    const next = this.#afterSave;
    this.#afterSave = null;
    if (file.error === '') next?.();
  }

  save({ closes = false, path = this.state.file.path } = {}): void {
    if (path === '') return this.ask({ kind: 'name', closes });
    this.#whenIdle(() => {
      this.store.setState({ isSaving: true, question: null, notice: null });
      this.#textSavedOnClose = closes ? this.state.text : null;
      this.#send({ save: { path, text: this.content }, closes });
    });
  }

  /** `:x` and `ZZ` write only a modified file. */
  saveAndClose(): void {
    this.#whenIdle(() => (isModified(this.state) ? this.save({ closes: true }) : this.#quit()));
  }

  /** With unsaved changes, the Close button and nano ask, and `:q` refuses. */
  close(ifModified: 'ask' | 'refuse'): void {
    this.#whenIdle(() => {
      if (!isModified(this.state)) this.#quit();
      else if (ifModified === 'ask') this.ask({ kind: 'unsaved' });
      else this.store.setState({ notice: 'quitRefused' });
    });
  }

  discardAndClose(): void {
    this.#whenIdle(() => {
      this.#writeDraft(this.state.file, undefined);
      this.ask(null);
      this.#quit();
    });
  }

  revert(): void {
    this.setText(toBuffer(this.state.file.text));
  }

  restoreOlderDraft(): void {
    const { file, olderDraft } = this.state;
    if (olderDraft === null) return;
    this.setText(olderDraft);
    this.#drafts.discardOther(draftNameOf(file), olderDraft);
    this.store.setState({ olderDraft: null });
  }

  ask(question: Question | null): void {
    this.store.setState({ question });
  }

  /** The editor has left the page. Its draft stays, unless the text was saved on closing. */
  dispose(): void {
    if (this.#textSavedOnClose === this.state.text) this.#writeDraft(this.state.file, undefined);
  }

  #takeLateDraft(): void {
    const { olderDraft, ...restored } = withDraft(this.state.file, this.#drafts);
    this.store.setState({ olderDraft, ...(!isModified(this.state) && !this.isBusy && restored) });
  }

  #quit(): void {
    this.#hasQuit = true;
    this.#send({ closes: true });
  }

  #whenIdle(step: () => void): void {
    if (this.state.isSaving) this.#afterSave = step;
    else step();
  }

  #writeDraft(file: OpenFile, draft: Draft | undefined): void {
    this.#drafts.write(draftNameOf(file), draft);
  }

  #keepDraft(): void {
    const { file, text } = this.state;
    this.#writeDraft(file, isModified(this.state) ? { base: file.text, text } : undefined);
  }
}
