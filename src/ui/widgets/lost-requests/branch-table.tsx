/** The data of a branch's chart as a table for screen readers. */
import { type Translate, useText } from '../../kit/i18n.ts';
import { laneName, laneRoleLabel } from './branch-chart.tsx';
import type { TerminationTiming, PodLane, RequestAnalysis } from './request-analysis.ts';
import { secondsText } from './captions.ts';

/** The same as the chart, as a table for those who don't see it. */
export function BranchTable({
  title,
  analysis,
  lanes,
  us,
}: {
  readonly title: string;
  readonly analysis: RequestAnalysis;
  readonly lanes: readonly PodLane[];
  readonly us: number;
}) {
  const t = useText();
  const facts = analysis.chains === null ? [] : factsOf(t, analysis.chains);
  return (
    <table className="unseen">
      <caption>{title}</caption>
      <tbody>
        {facts
          .filter(([, atUs]) => atUs <= us)
          .toSorted(([, a], [, b]) => a - b)
          .map(([what, atUs]) => (
            <tr key={what}>
              <th scope="row">{what}</th>
              <td>{t('compare.lost.after', { s: secondsText(atUs - analysis.zeroUs) })}</td>
            </tr>
          ))}
        {lanes.map((lane) => (
          <tr key={lane.pod}>
            <th scope="row">{[laneName(t, lane), laneRoleLabel(t, lane)].filter(Boolean).join(', ')}</th>
            <td>
              {t('compare.lost.count', {
                lost: lane.requests.filter(({ isLost, knownAtUs }) => isLost && knownAtUs <= us).length,
                sent: lane.requests.filter(({ atUs }) => atUs <= us).length,
              })}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** What happened, and when. */
function factsOf(
  t: Translate,
  { ending }: TerminationTiming,
): readonly (readonly [what: string, atUs: number])[] {
  const { askedAtUs, awayAtUs, proxies, preStop, turnedAtUs, termAtUs, exitAtUs, name, verb } = ending;
  return [
    [`${verb} ${name}`, askedAtUs],
    [`EndpointSlice: ${t('compare.lost.notReady', { name })}`, awayAtUs],
    ...proxies.map(({ node, writtenAtUs }) => [t('compare.lost.written', { node }), writtenAtUs] as const),
    ...(preStop === '' ? [] : [[`kubelet: preStop ${preStop}`, turnedAtUs] as const]),
    [`kubelet: ${t('compare.lost.signal')}`, termAtUs],
    [`${name}: ${t('compare.lost.exit')}`, exitAtUs],
  ];
}
