import { type ReactNode, useMemo } from 'react';
import type { Attributes } from '../../../kube/api/rbac-rules.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import type { PolicyRule } from '../../../kube/types/rbac.ts';
import { useText } from '../../kit/i18n.ts';
import { useSession } from '../../session/hooks.ts';
import { nameOfKey } from '../stages/names.ts';
import { authorizationOf } from '../../trace/api-requests/authorization.ts';
import css from './request.module.css';
import { Refusal, Row, type StageProps } from './stage-parts.tsx';

const shortUid = (uid = ''): string => `${uid.slice(0, 8)}…`;

export function Authentication({ model, facts }: StageProps): ReactNode {
  const t = useText();
  const { trace } = useSession();
  const credential = <p className={css.note}>{t(`xray.api.credential.${facts.credential}`)}</p>;
  const claimed = model.code === '401' ? facts.tokenAccount : null;
  const stored =
    claimed && (trace.objectAt(claimed.key, model.request.dueAtUs)?.object as KubeObject | undefined);
  if (claimed && stored && claimed.uid !== stored.metadata.uid)
    return (
      <>
        <p className={css.conflict} data-small>
          <span title={claimed.uid}>
            {t('xray.api.tokenUid')} <b>{shortUid(claimed.uid)}</b>
          </span>
          <b>≠</b>
          <span title={stored.metadata.uid}>
            {t('xray.api.accountUid', { name: nameOfKey(claimed.key) })}{' '}
            <b>{shortUid(stored.metadata.uid)}</b>
          </span>
        </p>
        <Refusal model={model} lines={2}>
          {''}
        </Refusal>
      </>
    );
  if (model.steps.authentication === 'failed')
    return (
      <>
        {credential}
        <Refusal
          model={model}
          lines={4}
          {...(model.code === '401' && { children: t('xray.api.unknownUser') })}
        />
      </>
    );
  const [, prefix = '', name = facts.user] = /^(system:serviceaccount:.*:)(.*)$/.exec(facts.user) ?? [];
  return (
    <>
      {credential}
      <div className={css.user}>
        {prefix !== '' && <code>{prefix}</code>}
        <b>{name}</b>
      </div>
      <p className={css.groups} title={facts.groups.join(', ')}>
        <span>{t('xray.api.groups')}</span> <code>{facts.groups.join(', ')}</code>
      </p>
    </>
  );
}

const targetOf = ({ resource, subresource, path }: Attributes): string =>
  resource === null ? path : [resource, subresource].filter((word) => word !== '').join('/');

/** The rule's verbs, and of its resources the one that was asked for. */
function ruleText({ verbs, resources, nonResourceURLs }: PolicyRule, wanted: Attributes): string {
  const targets = resources ?? nonResourceURLs ?? [];
  const target = targetOf(wanted);
  const shown = targets.length > 1 && targets.includes(target) ? `${target}, …` : targets.join(', ');
  return `${shown}: ${verbs.toSorted((a, b) => Number(b === wanted.verb) - Number(a === wanted.verb)).join(' ')}`;
}

export function Authorization({ model, facts }: StageProps): ReactNode {
  const t = useText();
  const { trace } = useSession();
  const { dueAtUs } = model.request;
  const decision = useMemo(() => authorizationOf(trace, facts, dueAtUs), [trace, facts, dueAtUs]);
  const { attributes } = facts;
  const hasFailed = model.steps.authorization === 'failed';
  // Flow control turns a request away before it is authorized.
  if (hasFailed && model.code !== '403') return <Refusal model={model} lines={5} />;
  return (
    <>
      <p className={css.question}>
        <b>
          {attributes.verb} {targetOf(attributes)}
        </b>{' '}
        {attributes.namespace === ''
          ? t('xray.api.clusterWide')
          : t('xray.api.inNamespace', { namespace: attributes.namespace })}
      </p>
      {(decision.by === 'superuser' || decision.by === 'node') && (
        <p>{t(`xray.api.allowed.${decision.by}`)}</p>
      )}
      {decision.by === 'rbac' && decision.grant.rule !== undefined && (
        <div className={css.chain}>
          {(['binding', 'role'] as const).map((link) => {
            const { kind, name } = decision.grant[link];
            return (
              <Row key={link} label={kind}>
                {name}
              </Row>
            );
          })}
          <Row label={t('xray.api.rule')}>{ruleText(decision.grant.rule, attributes)}</Row>
        </div>
      )}
      {hasFailed && (
        <Refusal model={model} lines={4}>
          {t('xray.api.noRule', { count: decision.by === 'nobody' ? decision.checked.length : 0 })}
        </Refusal>
      )}
    </>
  );
}
