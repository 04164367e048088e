/** What the contents of the request view's cards share. */
import type { ReactNode } from 'react';
import type { RequestFacts } from '../../../protocol/request-facts.ts';
import css from './request.module.css';
import { reasonOf, type RequestModel } from '../../trace/api-requests/request-model.ts';
import { statusText } from '../../trace/api-requests/status-text.ts';

export interface StageProps {
  readonly model: RequestModel;
  readonly facts: RequestFacts;
}

interface RefusalProps {
  readonly model: RequestModel;
  readonly lines: number;
  /** Replaces the server's message. */
  readonly children?: string;
}

/** Leaves room for the status and for words that wrap. */
const CHARACTERS_PER_LINE = 26;

const shorten = (text: string, length: number): string =>
  text.length <= length ? text : `${text.slice(0, length).replace(/\s+\S*$/, '')}…`;

export function Refusal({ model, lines, children }: RefusalProps): ReactNode {
  const message = reasonOf(model);
  return (
    <p className={css.refusal} style={{ WebkitLineClamp: lines }} title={model.message}>
      <b>{statusText(model.code)}</b> {children ?? shorten(message, lines * CHARACTERS_PER_LINE)}
    </p>
  );
}

interface RowProps {
  readonly label: string;
  readonly children: string;
}

/** A label and a value, on one line. */
export function Row({ label, children }: RowProps): ReactNode {
  return (
    <p className={css.row}>
      <span>{label}</span>
      <code title={children}>{children}</code>
    </p>
  );
}
