import type { ReactNode } from 'react';
import { type TextCode, useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { clientName } from '../../narration/client-name.ts';
import { clientKind } from '../stages/names.ts';
import css from './request.module.css';
import { Refusal, Row, type StageProps } from './stage-parts.tsx';

const WATCHERS_MAX = 4;

function readOutcome({ model, facts }: StageProps): TextCode {
  const isList = facts.attributes.verb === 'list' || facts.attributes.verb === 'watch';
  const isOfPastRevision = /resourceVersionMatch=Exact|continue=/.test(model.request.label);
  const hasCache = facts.attributes.resource !== 'events';
  return isList && hasCache && !isOfPastRevision ? 'xray.api.listFromCache' : 'xray.api.nothingWritten';
}

export function Storage({ model, facts }: StageProps): ReactNode {
  const t = useText();
  const { etcd, written, code, storedVersion } = model;
  if (model.refusal?.kind === 'conflict' && facts.sentVersion !== '')
    return (
      <>
        <p className={css.conflict}>
          <span>
            {t('xray.api.sentVersion')} <b>{facts.sentVersion}</b>
          </span>
          <b>≠</b>
          <span>
            {t('xray.api.storedVersion')} <b>{storedVersion}</b>
          </span>
        </p>
        <Refusal model={model} lines={3}>
          {t('xray.api.conflict')}
        </Refusal>
      </>
    );
  if (model.steps.storage === 'failed') return <Refusal model={model} lines={6} />;
  if (etcd === null) return <p>{t(code === '' ? 'xray.api.storage.about' : 'xray.api.withoutEtcd')}</p>;
  const [operation = '', key = ''] = etcd.verb === 'Txn' ? etcd.label.split(' ') : [etcd.verb, etcd.label];
  return (
    <>
      <div className={css.transaction}>
        {etcd.verb === 'Txn' && etcd.expects !== null && (
          <Row label="Txn if">
            {etcd.expects === 0 ? t('xray.api.keyIsNew') : `mod_revision = ${etcd.expects}`}
          </Row>
        )}
        <p className={css.row}>
          <span>{etcd.verb === 'Txn' ? `then ${operation}` : operation}</span>
          <code data-wraps>{key.replaceAll('/', '/\u200b')}</code>
        </p>
      </div>
      <p className={css.version}>
        {written === null ? (
          t(code === '' ? 'xray.api.waitsForEtcd' : readOutcome({ model, facts }))
        ) : (
          <>
            resourceVersion <b>{written.resourceVersion}</b>
          </>
        )}
      </p>
    </>
  );
}

export function FanOut({ model }: StageProps): ReactNode {
  const t = useText();
  const { notified, steps } = model;
  if (notified.length === 0)
    return <p>{t(steps.watch === 'done' ? 'xray.api.noWatchers' : 'xray.api.watch.about')}</p>;
  const watchers = [...new Map(notified.map((event) => [event.client, event])).values()];
  const shown = watchers.slice(0, watchers.length > WATCHERS_MAX + 1 ? WATCHERS_MAX : undefined);
  const rest = watchers.slice(shown.length);
  return (
    <ul className={css.fan}>
      {shown.map(({ client, type }) => (
        <li key={client}>
          <code>{type}</code>
          <PartIcon kind={clientKind(client)} size={15} />
          <b>{clientName(client)}</b>
        </li>
      ))}
      {rest.length > 0 && (
        <li title={rest.map(({ client }) => clientName(client)).join(', ')}>
          {t('xray.api.moreWatchers', { count: rest.length })}
        </li>
      )}
    </ul>
  );
}
