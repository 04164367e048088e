/**
 * The chart rows for the two parallel sequences of a Pod's termination: endpoint removal and container
 * shutdown.
 */
import { HeartPulse, Network, RotateCw } from 'lucide-react';
import { shortName } from '../objects/short-name.ts';
import { useText } from '../../kit/i18n.ts';
import { ChartMark, NAME_MAX, percent, ChartRow, MarkLabel, WaitBar } from './chart-row.tsx';
import css from './lost-requests.module.css';
import { type TerminationTiming, raceOutcomeAt } from './request-analysis.ts';
import { positionOnAxis, type TimeAxis } from './time-axis.ts';
import { secondsText } from './captions.ts';

interface ChainsProps {
  readonly chains: TerminationTiming;
  readonly axis: TimeAxis;
  readonly us: number;
  /** So many nodes have a row; those that were last. */
  readonly nodesMax: number;
  readonly isLarge: boolean;
  /** Behind the last mark is room for one word only. */
  readonly isBrief: boolean;
}

/** The two chains that the end of a Pod sets off. */
export function TerminationRows(props: ChainsProps) {
  const t = useText();
  const { chains, axis, us, nodesMax, isLarge } = props;
  const { ending } = chains;
  const zero = ending.askedAtUs;
  const at = (instantUs: number) => positionOnAxis(axis, instantUs - zero);
  const last = ending.proxies
    .toSorted((a, b) => b.writtenAtUs - a.writtenAtUs)
    .slice(0, nodesMax)
    .sort((a, b) => (a.node < b.node ? -1 : 1));
  return (
    <>
      <div>
        <p className={`${css.row} ${css.title}`}>
          {t('compare.lost.away')}
          {last.length > 1 &&
            last.length < ending.proxies.length &&
            ` · ${t('compare.lost.nodes', { n: last.length, of: ending.proxies.length })}`}
        </p>
        <ChartRow icon={RotateCw} name="EndpointSlice">
          {ending.awayAtUs <= us && (
            <>
              <ChartMark at={at(ending.awayAtUs)} look={css.slice} />
              <MarkLabel at={at(ending.awayAtUs)}>
                {isLarge
                  ? t('compare.lost.notReady.short')
                  : t('compare.lost.notReady', { name: shortName(ending.name, NAME_MAX) })}
              </MarkLabel>
            </>
          )}
        </ChartRow>
        {last.map(({ node, writtenAtUs }) => (
          <ChartRow
            key={node}
            icon={Network}
            name={isLarge ? t('compare.lost.lastProxy') : 'kube-proxy'}
            aside={isLarge ? '' : node}
          >
            {ending.awayAtUs <= us && (
              <WaitBar from={at(ending.awayAtUs)} to={at(Math.min(writtenAtUs, us))} />
            )}
            {writtenAtUs <= us && (
              <>
                <ChartMark at={at(writtenAtUs)} look={css.proxy} />
                <MarkLabel at={at(writtenAtUs)}>
                  {t('compare.lost.seconds', { s: secondsText(writtenAtUs - zero) })}
                </MarkLabel>
              </>
            )}
          </ChartRow>
        ))}
      </div>
      <div>
        <p className={`${css.row} ${css.title}`}>{t('compare.lost.container')}</p>
        <Kubelet {...props} />
      </div>
    </>
  );
}

/** What the kubelet did with the container. */
function Kubelet({ chains, axis, us, isBrief }: ChainsProps) {
  const t = useText();
  const { preStop, turnedAtUs, termAtUs, exitAtUs, askedAtUs } = chains.ending;
  const at = (instantUs: number) => positionOnAxis(axis, instantUs - askedAtUs);
  const waitEndUs = Math.min(termAtUs, us);
  const reached = [
    termAtUs <= us ? t('compare.lost.signal') : '',
    exitAtUs <= us ? t('compare.lost.exit') : '',
  ].filter(Boolean);
  const words = (isBrief && preStop !== '' ? reached.slice(-1) : reached).join(', ');
  return (
    <ChartRow icon={HeartPulse} name="kubelet">
      {preStop !== '' && turnedAtUs <= us && (
        <>
          <WaitBar from={at(turnedAtUs)} to={at(waitEndUs)} />
          <span
            className={css.said}
            data-side="middle"
            style={{ left: percent((at(turnedAtUs) + at(waitEndUs)) / 2) }}
          >
            preStop: {preStop}
          </span>
        </>
      )}
      {[termAtUs, exitAtUs]
        .filter((instantUs) => instantUs <= us)
        .map((instantUs) => (
          <ChartMark key={instantUs} at={at(instantUs)} />
        ))}
      {words !== '' && (
        <MarkLabel at={at(Math.min(exitAtUs, us))}>
          {preStop === '' ? t('compare.lost.noPreStop', { words }) : words}
        </MarkLabel>
      )}
    </ChartRow>
  );
}

/** By how much the one chain was before the other. */
export function TerminationGap({ chains, axis, us }: Pick<ChainsProps, 'chains' | 'axis' | 'us'>) {
  const t = useText();
  const { kind, byInUs } = raceOutcomeAt(chains, us);
  if (kind === 'open') return null;
  const { ending, lastWrittenAtUs } = chains;
  const middle =
    (positionOnAxis(axis, ending.exitAtUs - ending.askedAtUs) +
      positionOnAxis(axis, lastWrittenAtUs - ending.askedAtUs)) /
    2;
  return (
    <span className={css.said} data-side="middle" style={{ left: percent(middle) }}>
      {t(`compare.lost.${kind}`, { s: secondsText(byInUs) })}
    </span>
  );
}
