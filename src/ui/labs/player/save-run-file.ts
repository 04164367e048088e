import { Download } from 'lucide-react';
import type { MenuEntry } from '../../kit/menu.tsx';
import { fileNameOf, saveFile } from '../../kit/save-file.ts';
import { encodeRunFile } from '../assignments/run-file.ts';
import { runKeyOf } from '../state/run.ts';
import { savedRunOf } from '../state/saved-runs.ts';
import { type LabsState, labsStore } from '../state/store.ts';

/** Somebody's hand-in is not the user's own work. */
export const canSaveRun = ({ page, review }: LabsState): boolean => page === 'run' && review === null;

export function saveRunFile(): void {
  const state = labsStore.getState();
  const { run } = state;
  if (run === null) return;
  const name = fileNameOf(run.title || (run.labs[0]?.id ?? ''), 'private.lab-run.json');
  saveFile(name, encodeRunFile(savedRunOf(runKeyOf(run), state)), 'application/json');
}

export const saveRunEntry = (label: string): MenuEntry => ({
  kind: 'item',
  id: 'save',
  icon: Download,
  label,
  onSelect: saveRunFile,
});
