/** The contents of the loop's smaller cards. */
import type { ReactNode } from 'react';
import { type Translate, useText } from '../../kit/i18n.ts';
import { subjectAttribute } from '../../kit/subject.ts';
import { objectName } from '../../narration/captions/caption-names.ts';
import { shortName } from '../../widgets/objects/short-name.ts';
import { nameOfKey } from '../stages/names.ts';
import { formatTimeSpan } from '../time-format.ts';
import css from './loop.module.css';
import type { LoopModel, Write } from './loop-model.ts';

const ACTIONS: Readonly<Record<string, 'create' | 'delete'>> = { POST: 'create', DELETE: 'delete' };
const WRITES_MAX = 3;
const NAME_LETTERS_MAX = 24;

interface StageProps {
  readonly model: LoopModel;
  readonly us: number;
}

export function Trigger({ model: { trigger } }: StageProps): ReactNode {
  const t = useText();
  if (trigger === null) return <p>{t('xray.loop.watch.none')}</p>;
  return (
    <>
      <p>
        <code className={css.pill}>{trigger.type}</code>{' '}
        {trigger.waitInUs >= 1_000_000 && (
          <span className={css.note}>
            {t('xray.loop.watch.earlier', { span: formatTimeSpan(trigger.waitInUs) })}
          </span>
        )}
      </p>
      <p className={css.name}>{objectName(trigger.key)}</p>
    </>
  );
}

export function Cache({ model: { cached } }: StageProps): ReactNode {
  const t = useText();
  if (cached.length === 0) return <p>{t('xray.loop.cache.about')}</p>;
  return (
    <ul className={css.cached}>
      {cached.map(({ resource, count }) => (
        <li key={resource}>
          <span>{resource}</span> <b>{count}</b>
        </li>
      ))}
    </ul>
  );
}

export function Queue({ model: { key, waiting, backoff }, us }: StageProps): ReactNode {
  const t = useText();
  return (
    <>
      <p className={css.key} title={key}>
        <code>{key}</code>
      </p>
      {backoff === null ? (
        <p className={css.note}>{t('xray.loop.queue.waiting', { count: waiting })}</p>
      ) : (
        <p className={css.backoff} data-subject="backoff">
          {t('xray.loop.queue.backoff', {
            failures: backoff.failures,
            left: formatTimeSpan(backoff.untilUs - us),
          })}
        </p>
      )}
    </>
  );
}

export function Writes({ model: { writes } }: StageProps): ReactNode {
  const t = useText();
  if (writes.length === 0) return <p>{t('xray.loop.write.none')}</p>;
  const shown = writes.slice(0, WRITES_MAX);
  return (
    <ul className={css.writes}>
      {shown.map((write, index) => (
        <WriteRow
          key={`${write.method} ${write.resource} ${write.code}`}
          write={write}
          isBrief={index > 0 && write.isStatus}
        />
      ))}
      {writes.length > shown.length && (
        <li className={css.note}>{t('xray.loop.write.more', { count: writes.length - shown.length })}</li>
      )}
    </ul>
  );
}

export function writeTitleOf(t: Translate, { method, kind, isStatus, keys }: Write): string {
  const action = t(`xray.loop.do.${isStatus ? 'status' : (ACTIONS[method] ?? 'update')}`, { kind });
  return keys.length > 1 ? `${action} ×${keys.length}` : action;
}

function WriteRow({ write, isBrief }: { readonly write: Write; readonly isBrief: boolean }): ReactNode {
  const t = useText();
  const { method, resource, code, keys, detail } = write;
  const known = [...new Set(keys)].filter((key) => key !== '');
  const lettersMax = known.length > 1 ? NAME_LETTERS_MAX / 2 : NAME_LETTERS_MAX;
  const names = known.map((key) => shortName(nameOfKey(key), lettersMax)).join(', ');
  return (
    <li data-subject={isBrief ? undefined : subjectAttribute(...known)} data-failed={Number(code) >= 400}>
      <p className={css.request}>
        <b>{writeTitleOf(t, write)}</b>
        <code className={css.code} title={`${method} ${resource}`}>
          {method} {code || '…'}
        </code>
      </p>
      {!isBrief && names !== '' && <p className={css.detail}>{names}</p>}
      {!isBrief && detail !== '' && (
        <p className={css.detail} title={detail} data-strong>
          {detail}
        </p>
      )}
    </li>
  );
}
