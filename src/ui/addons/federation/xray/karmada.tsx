import type { KarmadaDetail, KarmadaSchedulerDetail, PlacementRow } from '../../../../protocol/view-state.ts';
import { type Translate, useText } from '../../../kit/i18n.ts';
import { Card } from '../../../inside/generic/card.tsx';
import css from '../../../inside/generic/generic-xray.module.css';
import '../texts.ts';

/** What Karmada sends where: a card for each template with the policy behind it and what became of it in each cluster. */
export function Karmada({ detail }: { readonly detail: KarmadaDetail }) {
  const t = useText();
  return (
    <>
      <Card title={t('xray.karmada.members')} count={detail.members.length}>
        <ul className={css.list}>
          {detail.members.map(({ name, ready, taints }) => (
            <li key={name}>
              <span>{name}</span>
              <em data-soon={ready === 'True' ? undefined : ''}>
                {[`Ready ${ready === '' ? 'Unknown' : ready}`, ...taints].join(', ')}
              </em>
            </li>
          ))}
        </ul>
      </Card>
      {detail.bindings.length === 0 && <p className="t3">{t('xray.karmada.none')}</p>}
      {detail.bindings.map(({ template, policy, replicas, places }) => (
        <Card
          key={template}
          title={template}
          aside={[
            t('xray.karmada.by', { policy }),
            ...(replicas === null ? [] : [t('xray.karmada.replicas', { n: replicas })]),
          ].join(', ')}
        >
          {places.length === 0 ? (
            <p className="t3">{t('xray.karmada.nowhere')}</p>
          ) : (
            <table className={css.table}>
              <thead>
                <tr>
                  <th scope="col">{t('xray.karmada.cluster')}</th>
                  <th scope="col">READY</th>
                  <th scope="col">{t('xray.karmada.state')}</th>
                </tr>
              </thead>
              <tbody>
                {places.map((place) => (
                  <tr className={css.tight} key={place.cluster}>
                    <th scope="row">{place.cluster}</th>
                    <td>{place.replicas === null ? '' : `${place.readyReplicas}/${place.replicas}`}</td>
                    <td>{stateText(t, place)}</td>
                  </tr>
                ))}
              </tbody>
            </table>
          )}
        </Card>
      ))}
    </>
  );
}

function stateText(t: Translate, { leaving, applied, health }: PlacementRow): string {
  if (leaving) return t('xray.karmada.leaving');
  return applied ? health : t('xray.karmada.waiting');
}

/** The last decisions of Karmada's scheduler: which clusters fit, how much room they had, and what they got. */
export function KarmadaScheduler({ detail }: { readonly detail: KarmadaSchedulerDetail }) {
  const t = useText();
  if (detail.decisions.length === 0) return <p className="t3">{t('xray.karmada.undecided')}</p>;
  return detail.decisions.map(({ binding, atUs, message, clusters }) => (
    <Card key={`${binding} ${atUs}`} title={binding}>
      {message !== '' && <p>{message}</p>}
      <table className={css.table}>
        <thead>
          <tr>
            <th scope="col">{t('xray.karmada.cluster')}</th>
            <th scope="col">{t('xray.karmada.room')}</th>
            <th scope="col">{t('xray.karmada.got')}</th>
          </tr>
        </thead>
        <tbody>
          {clusters.map(({ cluster, refused, room, replicas }) => (
            <tr className={css.tight} key={cluster}>
              <th scope="row">{cluster}</th>
              <td className={refused === '' ? undefined : 't3'}>{refused === '' ? room : refused}</td>
              <td>{replicas}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Card>
  ));
}
