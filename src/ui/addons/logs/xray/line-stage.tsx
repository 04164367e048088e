/** What the stages of a log line share. */
import type { ReactNode } from 'react';
import type { LogLineAnswer } from '../../../../protocol/addons/logs.ts';
import { Snippet, Stage } from '../../../widgets/stages/stages.tsx';
import type { Fields, LineJourney, LineStageName } from './line-model.ts';
import css from './logs-xray.module.css';
import type { PickedLine } from './pick-line.ts';

export interface LineStageProps {
  readonly picked: PickedLine;
  readonly answer: LogLineAnswer;
  readonly journey: LineJourney;
}

const LOOKS = { passed: 'normal', here: 'current', ahead: 'empty' } as const;

interface FrameProps {
  readonly name: LineStageName;
  readonly journey: LineJourney;
  readonly title: string;
  readonly aside?: ReactNode;
  readonly isGone?: boolean;
  readonly children: ReactNode;
}

export function LineStage({ name, journey, isGone = false, ...rest }: FrameProps) {
  const look = isGone ? 'empty' : LOOKS[journey.positions[name]];
  return <Stage subject={name} look={look} isBlocked={journey.blocked.includes(name)} {...rest} />;
}

/** The followed line's own text, marked the same way at every stage. */
export function Message({ children }: { readonly children: string }) {
  return <mark className={css.message}>{children}</mark>;
}

/** An event's message and two of the fields that the stage added. */
export function EventFields({ answer, fields }: { readonly answer: LogLineAnswer; readonly fields: Fields }) {
  const message = answer.fields.find(([name]) => name === 'message')?.[1] ?? '';
  return (
    <Snippet>
      <p className={css.field} title={message}>
        message: <Message>{message}</Message>
      </p>
      {fields.slice(0, 2).map(([name, value]) => (
        <p key={`${name} ${value}`} className={css.field} title={`${name}: ${value}`}>
          + {name}: <b>{value}</b>
        </p>
      ))}
    </Snippet>
  );
}

/** A sentence in place of the line, where a stage does not have it. */
export function Absent({ children }: { readonly children: ReactNode }) {
  return <p className={css.absent}>{children}</p>;
}
