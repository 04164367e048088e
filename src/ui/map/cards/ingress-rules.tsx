/** The body of the Ingress card: hosts and paths, and how each splits its requests among Services. */
import type { CSSProperties } from 'react';
import { useText } from '../../kit/i18n.ts';
import { subjectAttribute } from '../../kit/subject.ts';
import type { CountedBackend, ingressCardAt } from '../../scene/cluster/model/ingress-backends.ts';
import card from './card.module.css';
import css from './request-path-card.module.css';

interface IngressRulesProps extends ReturnType<typeof ingressCardAt> {
  /** The keys that a problem affects, if there is one. */
  readonly broken: readonly string[] | undefined;
}

export function IngressRules({ rules, more, broken }: IngressRulesProps) {
  const t = useText();
  return (
    <span className={`${css.endpoints} ${css.rules}`}>
      {rules.length === 0 && <span className={css.none}>{t('traffic.ingress.noRules')}</span>}
      {rules.flatMap(({ host, path, backends }) => [
        <span key={host + path} className={`${css.rule} ${card.clip} mono`}>
          {host || '*'}
          <b>{path}</b>
        </span>,
        ...backends.map((backend) => (
          <Backend
            key={host + path + backend.ingress}
            {...backend}
            isBroken={broken?.includes(backend.service) === true}
          />
        )),
      ])}
      {more > 0 && broken === undefined && (
        <span className={css.third}>{t('traffic.moreEndpoints', { n: more })}</span>
      )}
    </span>
  );
}

function Backend({
  ingress,
  service,
  name,
  weight,
  answers,
  isBroken,
}: CountedBackend & { readonly isBroken: boolean }) {
  return (
    <span
      className={`${css.endpoint} ${css.backend}`}
      style={{ '--weight': `${weight ?? 0}%` } as CSSProperties}
      data-broken={isBroken}
      data-subject={subjectAttribute(ingress, service, `${ingress}~${service}`)}
    >
      <span>→ {name}</span>
      {weight !== undefined && <b>{weight}%</b>}
      <span className="mono">{answers.toLocaleString('en')}</span>
    </span>
  );
}
