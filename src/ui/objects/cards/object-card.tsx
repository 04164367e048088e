import { type CSSProperties, Fragment, memo, useEffect, useRef } from 'react';
import type { Surface } from '../../diagram/frame.ts';
import type { Size } from '../../diagram/geometry.ts';
import { type Translate, useText } from '../../kit/i18n.ts';
import { statusColour, StatusShape } from '../../kit/status-glyph.tsx';
import { inkOf } from '../../shapes/basics.ts';
import { recordPaint, slotSurface } from '../../shapes/things/record.ts';
import type { CardMarks } from '../marks.ts';
import { CELLS_MAX } from './card-size.ts';
import css from './card.module.css';
import type { CardContent, Line, Status } from './content.ts';
import { Paper } from './paper.tsx';

/** The card's colour, which it sets on its root. */
const APP = 'var(--app)';
const NAME_STYLE = { color: inkOf(APP) };

export interface CardData extends CardMarks {
  readonly id: string;
  /** The value of `data-subject`. */
  readonly subject: string;
  readonly content: CardContent;
  readonly nameLines: readonly string[];
  readonly isNameSmall: boolean;
  readonly isKindInline: boolean;
  readonly look: 'object' | 'stack' | 'missing';
  /** The app's colour, as a CSS value. */
  readonly colour?: string;
  readonly isFailing: boolean;
  readonly isTerminating: boolean;
  /** The keyboard is on this card. */
  readonly hasFocus: boolean;
}

function StatusWord({ status: { glyph, word } }: { readonly status: Status }) {
  return (
    <span className={css.status} style={{ color: statusColour(glyph, word) }}>
      <StatusShape status={glyph} word={word} size={13} />
      {word}
    </span>
  );
}

/** One cell for each desired replica, filled when it is ready. */
function Cells({ ready, desired }: NonNullable<Line['cells']>) {
  if (desired > CELLS_MAX)
    return <span className={css.bar} style={{ '--share': `${(100 * ready) / desired}%` } as CSSProperties} />;
  return (
    <span className={css.cells}>
      {Array.from({ length: desired }, (_, i) => (
        <Paper key={i} paint={slotSurface(APP, i < ready)} width={12} height={14} />
      ))}
    </span>
  );
}

function CardLine({ line: { cells, status, strong, text, end } }: { readonly line: Line }) {
  return (
    <span className={css.line} aria-hidden>
      {cells !== undefined && cells.desired > 0 && <Cells {...cells} />}
      {status !== undefined && <StatusWord status={status} />}
      {strong !== undefined && <b>{strong}</b>}
      {text !== undefined && <span>{text}</span>}
      {end !== undefined && <span className={css.end}>{end}</span>}
    </span>
  );
}

const withCode = (text: string) =>
  text.split('`').map((part, i) => (i % 2 === 0 ? part : <code key={i}>{part}</code>));

function accessibleName({ content, look, step, isRootCause }: CardData, t: Translate): string {
  const { kind, name, note, aside, lines = [], paths = [], faults = [] } = content;
  return [
    look === 'stack' ? name : `${kind} ${name}`,
    note,
    aside,
    ...lines.flatMap(({ status, strong = '', text = '', end }) => [
      status?.word,
      `${strong} ${text}`.trim(),
      end,
    ]),
    ...paths.map(({ host = '', path, status }) => `${host}${path} ${status.word}`),
    ...faults.map((fault) => fault.replaceAll('`', '')),
    step === undefined ? '' : t('objects.card.step', { step }),
    isRootCause ? t('objects.card.root-cause') : '',
  ]
    .filter(Boolean)
    .join(', ');
}

/** What is drawn around a card. Screen readers get it with the card's name. */
function Annotations({ data }: { readonly data: CardData }) {
  const t = useText();
  const { faults = [] } = data.content;
  return (
    <>
      {data.step !== undefined && (
        <span className={css.step} aria-hidden>
          {data.step}
        </span>
      )}
      {data.isRootCause && (
        <span className={css.rootCause} aria-hidden>
          {t('objects.card.root-cause')}
        </span>
      )}
      {faults.length > 0 && (
        <div className={css.fault} aria-hidden>
          {faults.map((fault) => (
            <div key={fault}>{withCode(fault)}</div>
          ))}
        </div>
      )}
    </>
  );
}

function paintOf({ look, isFailing, isTerminating, isSelected, isHighlighted, isLit }: CardData): Surface {
  return recordPaint({
    colour: APP,
    state: look === 'missing' ? 'missing' : isTerminating ? 'terminating' : 'stored',
    role: isSelected || isHighlighted || isLit ? 'subject' : 'source',
    isFailing,
  });
}

function Title({ data: { content, nameLines, isNameSmall, isKindInline } }: { readonly data: CardData }) {
  const { kind, note, aside, isSlim } = content;
  return (
    <>
      {!isSlim && (
        <span className={css.kindRow} aria-hidden>
          <span className={css.kind}>{kind}</span>
          <span className={css.end}>{note}</span>
        </span>
      )}
      <span className={css.nameRow} aria-hidden>
        {isKindInline && <span className={css.kind}>{kind}</span>}
        <span className={css.name} style={NAME_STYLE} data-small={isNameSmall}>
          {nameLines.join('\n')}
        </span>
        {aside !== undefined && <span className={css.end}>{aside}</span>}
      </span>
    </>
  );
}

export const ObjectCard = memo(function ObjectCard({
  data,
  width,
  height,
}: Size & { readonly data: CardData }) {
  const t = useText();
  const { content, look, colour, hasFocus } = data;
  const { lines = [], paths = [], isSlim = false } = content;
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (hasFocus) button.current?.focus({ preventScroll: true });
  }, [hasFocus]);
  const paint = paintOf(data);
  return (
    <>
      <button
        ref={button}
        type="button"
        tabIndex={-1}
        className={css.card}
        style={colour === undefined ? undefined : ({ '--app': colour } as CSSProperties)}
        title={accessibleName(data, t)}
        aria-pressed={look === 'stack' ? undefined : data.isSelected}
        aria-expanded={look === 'stack' ? false : undefined}
        aria-current={data.isLit ? 'step' : undefined}
        data-card={data.id}
        data-subject={data.subject}
        data-look={look}
        data-slim={isSlim}
        data-highlighted={data.isHighlighted}
      >
        {look === 'stack' && <Paper className={css.below} paint={paint} width={width - 10} height={height} />}
        <Paper className={css.paper} paint={paint} width={width} height={height} />
        <Title data={data} />
        {lines.map((line, i) => (
          <CardLine key={i} line={line} />
        ))}
        {paths.map(({ host, path, field, status }) => (
          <Fragment key={field}>
            {host !== undefined && (
              <span className={css.host} aria-hidden>
                {host}
              </span>
            )}
            <span className={css.path} aria-hidden>
              <code>{path}</code>
              <StatusWord status={status} />
            </span>
          </Fragment>
        ))}
      </button>
      <Annotations data={data} />
    </>
  );
});
