import type { ReactNode } from 'react';
import { useText } from '../../../kit/i18n.ts';
import { setInside } from '../../../session/change-canvas.ts';
import { useSession } from '../../../session/hooks.ts';
import { Card } from '../../../inside/generic/card.tsx';
import { Table } from '../../../inside/generic/table.tsx';
import { nameOfKey } from '../../../inside/stages/names.ts';
import { type BackendShare, type Routing, routingHeadersOf } from './routing-model.ts';

/** The rules in effect, with the one that matched. Clicking a rule shows its backends. */
export function RuleTable({
  routing,
  about,
}: {
  readonly routing: Routing;
  readonly about: string;
}): ReactNode {
  const t = useText();
  const session = useSession();
  const { rules, moreRules, request, verdict, shown, backends, total } = routing;
  return (
    <Card title={t('ingress.rules')} aside={t('ingress.rules.note')}>
      {request && verdict && (
        <p>
          <code>
            {request.method} {request.host}
            {request.path}
            {routingHeadersOf(routing).map(([name, value]) => `, ${name}: ${value}`)}
            {request.code > 0 && ` → ${request.code}`}
          </code>{' '}
          {t(`ingress.verdict.${verdict}`, { host: request.host, path: request.path })}
        </p>
      )}
      {rules.length === 0 && <p>{t('ingress.rules.none')}</p>}
      <Table columns={[t('ingress.rule'), 'pathType', 'Service']}>
        {rules.map((rule) => (
          <tr key={rule.id} aria-current={rule.id === request?.rule}>
            <th scope="row">
              <button
                type="button"
                aria-pressed={rule.id === about}
                onClick={() => setInside(session, { about: rule.id === about ? '' : rule.id })}
              >
                {rule.host} {rule.path} {rule.conditions.join(', ')}
              </button>
              <small>
                {rule.source.startsWith('httproutes') ? 'HTTPRoute' : 'Ingress'} {nameOfKey(rule.source)}
              </small>
            </th>
            <td>{rule.pathType}</td>
            <td>
              {rule.id === shown?.id
                ? backends.map((backend) => <Backend key={backend.name} {...{ backend, total }} />)
                : rule.backends.map(({ service }) => nameOfKey(service)).join(', ')}
            </td>
          </tr>
        ))}
        <tr aria-current={verdict === 'no-host' || verdict === 'no-path'}>
          <td colSpan={3}>{t('ingress.rules.fallback')}</td>
        </tr>
      </Table>
      {moreRules > 0 && <p>{t('ingress.rules.more', { n: moreRules })}</p>}
    </Card>
  );
}

function Backend({ backend, total }: { readonly backend: BackendShare; readonly total: number }) {
  const t = useText();
  const { key, share, isCanary, override, count, pods, problem } = backend;
  return (
    <div>
      <b>{nameOfKey(key)}</b> · {t('ingress.weight')} {Math.round(share * 100)}%{' '}
      {isCanary && t('ingress.canary')}
      {override !== '' && <small>{t('ingress.override', { override })}</small>}
      {total > 0 && <small>{t('ingress.countOf', { n: count, total })}</small>}
      <small>{pods.map((pod) => nameOfKey(pod.key) || pod.address).join(', ')}</small>
      {problem && <small data-problem>{t(`ingress.problem.${problem}`)}</small>}
    </div>
  );
}
