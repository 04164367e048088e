import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useText } from '../../kit/i18n.ts';
import { StatusShape } from '../../kit/status-glyph.tsx';
import { useLeaveWarning } from '../../kit/use-leave-warning.ts';
import { records, type StorageFailure } from '../../storage/record-store.ts';
import css from './storage-warning.module.css';
import './texts.ts';

interface Props {
  /** How the keys of the records begin. */
  readonly prefixes: readonly string[];
  readonly children?: ReactNode;
}

export const useStorageFailure = (prefixes: Props['prefixes']): StorageFailure | undefined =>
  useStore(
    records.failures,
    (failures) => [...failures].find(([key]) => prefixes.some((prefix) => key.startsWith(prefix)))?.[1],
  );

/** Shown for as long as one of the records cannot be saved. */
export function StorageWarning({ prefixes, children }: Props) {
  const t = useText();
  const failure = useStorageFailure(prefixes);
  useLeaveWarning(failure !== undefined);
  if (failure === undefined) return null;
  return (
    <p className={css.warning} role="alert">
      <StatusShape status="warning" size={16} />
      {t(`lab.storage.${failure}`)}
      {children}
    </p>
  );
}
