import { Box, Network } from 'lucide-react';
import type { CSSProperties, ReactNode } from 'react';
import { useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { FlowTitle } from '../../../widgets/flow/flow.tsx';
import { useSubjects } from '../../../widgets/subjects/use-subjects.ts';
import css from './ingress-xray.module.css';
import type { BackendShare, Routing } from './routing-model.ts';

const PODS_SHOWN = { single: 6, split: 2 };
const percent = (share: number): string => `${Number((100 * share).toFixed(1))}%`;

function Bar({ name, share }: { readonly name: 'weight' | 'measured'; readonly share: number | null }) {
  const t = useText();
  return (
    <div className={css.bar} data-subject={name}>
      <span>{t(`ingress.${name}`)}</span>
      <i>
        <i style={{ width: percent(share ?? 0) }} />
      </i>
      <b className="numbers">{share === null ? '–' : percent(share)}</b>
    </div>
  );
}

function Pods({ backend: { pods, problem }, max }: { readonly backend: BackendShare; readonly max: number }) {
  const t = useText();
  const subjects = useSubjects();
  if (problem !== null)
    return (
      <p className={css.problem} data-subject="endpoints">
        <StatusGlyph
          status={problem === 'not-synced' ? 'pending' : 'failed'}
          word={t(`ingress.problem.${problem}`)}
        />
      </p>
    );
  const shown = pods.filter(({ key }, i) => i < max || subjects.includes(key));
  return (
    <ul className={css.pods} data-subject="endpoints">
      {shown.map(({ address, key, count, isChosen }) => (
        <li key={address} aria-current={isChosen} data-subject={key}>
          <Box aria-hidden />
          <code title={address}>{key.split('/')[2] ?? address}</code>
          <b className="numbers">{count}</b>
        </li>
      ))}
      {shown.length < pods.length && <li>{t('ingress.pods.more', { n: pods.length - shown.length })}</li>}
    </ul>
  );
}

/** The Services of one rule: configured weight against measured share, and the Pods behind each. */
export function Backends({ routing: { backends, total, shown } }: { readonly routing: Routing }): ReactNode {
  const t = useText();
  if (shown === null || backends.length === 0)
    return <p className={css.unused}>{t('ingress.backends.none')}</p>;
  const isSplit = backends.length > 1;
  return (
    <div className={css.backends}>
      <ul>
        {backends.map((backend) => {
          const { name, key, service, share, count, isCanary, isChosen, override } = backend;
          return (
            <li key={name} className={css.backend} aria-current={isChosen}>
              <i className={css.branch} style={{ '--share': share } as CSSProperties} />
              <div className={`${css.card} ${css.service}`} data-subject={isCanary ? `${key} canary` : key}>
                <FlowTitle
                  icon={<Network aria-hidden />}
                  title={
                    <>
                      Service {service.split('/')[1]} {isCanary && <em>{t('ingress.canary')}</em>}
                    </>
                  }
                  note={override === '' ? undefined : t('ingress.override', { override })}
                />
                {isSplit && <Bar name="weight" share={share} />}
                {isSplit && <Bar name="measured" share={total === 0 ? null : count / total} />}
                {backend.problem === null && (
                  <p className="numbers">
                    {t(isSplit ? 'ingress.countOf' : 'ingress.count', { n: count, total })}
                  </p>
                )}
                <Pods backend={backend} max={isSplit ? PODS_SHOWN.split : PODS_SHOWN.single} />
              </div>
            </li>
          );
        })}
      </ul>
    </div>
  );
}
