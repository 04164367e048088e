/** Keeps unsaved text like Vim's swap files, so that it survives a reload, a rewind or an interrupted editor. */
import type { OpenFile } from '../../../../protocol/terminal.ts';

export interface Draft {
  /** The saved text that the draft started from. */
  readonly base: string;
  readonly text: string;
}

type FileName = Pick<OpenFile, 'host' | 'path'>;

/** Also in memory, because storage may be full or blocked. */
const drafts = new Map<string, Draft>();

const keyOf = ({ host, path }: FileName): string => `kube-orrery.draft ${host}:${path}`;

export function readDraft(file: FileName): Draft | undefined {
  const known = drafts.get(keyOf(file));
  if (known !== undefined) return known;
  try {
    const { base, text } = JSON.parse(sessionStorage.getItem(keyOf(file)) ?? '{}') as Partial<Draft>;
    return typeof base === 'string' && typeof text === 'string' ? { base, text } : undefined;
  } catch {
    return undefined;
  }
}

export function writeDraft(file: FileName, draft: Draft | undefined): void {
  const key = keyOf(file);
  if (draft === undefined) drafts.delete(key);
  else drafts.set(key, draft);
  try {
    sessionStorage.removeItem(key);
    if (draft !== undefined) sessionStorage.setItem(key, JSON.stringify(draft));
  } catch {
    // The copy in memory remains, and the editor asks before the page is left.
  }
}
