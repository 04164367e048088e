/** The first three stages of the pipeline: how samples get into Prometheus. */
import type { MetricsTarget } from '../../../../protocol/addons/metrics.ts';
import { useText } from '../../../kit/i18n.ts';
import { StatusShape } from '../../../kit/status-glyph.tsx';
import { useSession, useSessionState } from '../../../session/hooks.ts';
import { Meter, Note, Snippet, Stage, Status } from '../../../widgets/stages/stages.tsx';
import { useMetrics } from '../panel/use-metrics.ts';
import { sampleQueriesOf, samplesOf, upQueryOf } from './pipeline-model.ts';
import css from './prometheus-xray.module.css';
import { HEALTH_STATUS, lookOf, type PipelineStageProps, settingText, wholeSeconds } from './stage-props.ts';

const ROLE_KINDS: Readonly<Record<string, string>> = {
  node: 'Node',
  pod: 'Pod',
  service: 'Service',
  endpoints: 'Endpoints',
  endpointslice: 'EndpointSlice',
  ingress: 'Ingress',
};
/** How many scrape intervals the small graph covers. */
const INTERVALS_SHOWN = 10;

export function DiscoveryStage({ pipeline: { sources, stage } }: PipelineStageProps) {
  const t = useText();
  const watched = sources.filter(({ role }) => role !== 'static');
  const row = ({ role, targetCount, isFollowed }: (typeof sources)[number]) => (
    <div key={role} className={css.source} data-followed={isFollowed}>
      <span>{ROLE_KINDS[role] ?? 'static_configs'}</span>
      <b>{t('prometheus.targets', { n: targetCount })}</b>
    </div>
  );
  return (
    <Stage title={t('prometheus.discovery')} subject="discovery" look={lookOf(stage === 'discovery')}>
      {watched.length > 0 && (
        <div className={css.api}>
          <Note>{t('prometheus.discovery.watch')}</Note>
          {watched.map(row)}
        </div>
      )}
      <div className={css.static}>{sources.filter(({ role }) => role === 'static').map(row)}</div>
      {sources.length === 0 && <Note>{t('metrics.noTargets')}</Note>}
    </Stage>
  );
}

export function ScrapeStage({
  pipeline: { target, jobs, stage },
  us,
  about,
}: PipelineStageProps & { readonly about: string }) {
  const t = useText();
  const session = useSession();
  const sum = (field: 'upCount' | 'count') => jobs.reduce((total, job) => total + job[field], 0);
  return (
    <Stage
      title={t('prometheus.scrape')}
      aside={t('prometheus.scrape.up', { up: sum('upCount'), all: sum('count') })}
      subject="scrape"
      look={lookOf(stage === 'scrape', target !== undefined)}
    >
      {target === undefined ? (
        <Note>{about === '' ? t('metrics.noTargets') : t('prometheus.scrape.noMatch', { about })}</Note>
      ) : (
        <TargetScrape target={target} us={us} />
      )}
      <div className={css.jobs} role="group" aria-label={t('prometheus.scrape.jobs')}>
        {jobs.map(({ name, upCount, downCount, count }) => (
          <button
            key={name}
            type="button"
            title={`${name} ${upCount}/${count}`}
            aria-pressed={target?.labels['job'] === name}
            onClick={() => session.set({ xrayAbout: name })}
          >
            <StatusShape
              status={downCount > 0 ? 'failed' : upCount > 0 ? 'ready' : 'unknown'}
              label={t('prometheus.scrape.up', { up: upCount, all: count })}
            />
            {name.replace(/^kube-(?!proxy)/, '')}
          </button>
        ))}
      </div>
    </Stage>
  );
}

function TargetScrape({ target, us }: { readonly target: MetricsTarget; readonly us: number }) {
  const t = useText();
  const { labels, health, scrapedAtUs, intervalInUs, url, error } = target;
  const leftInUs = scrapedAtUs + intervalInUs - us;
  const isFirst = scrapedAtUs < 0;
  const next =
    leftInUs < 0 ? t('prometheus.scrape.open') : t('prometheus.next', { time: wholeSeconds(leftInUs) });
  return (
    <>
      <div className={css.request} data-health={health} title={error || url}>
        <code>GET {url.replace(/^\w+:\/\/[^/]+/, '')}</code>
        <b>{labels['pod'] ?? labels['instance']}</b>
        <Status status={HEALTH_STATUS[health]}>{health}</Status>
      </div>
      <Meter
        label={
          isFirst
            ? t('prometheus.scrape.first')
            : t('prometheus.scrape.last', { time: wholeSeconds(us - scrapedAtUs) })
        }
        value={isFirst ? '' : next}
        share={isFirst ? 0 : (us - scrapedAtUs) / intervalInUs}
      />
    </>
  );
}

export function SamplesStage({ pipeline: { target }, us }: PipelineStageProps) {
  const t = useText();
  return (
    <Stage
      title={t('prometheus.samples')}
      aside={target && t('prometheus.samples.every', { time: settingText(target.intervalInUs) })}
      subject="samples"
      look={lookOf(false, target !== undefined)}
    >
      {target === undefined ? (
        <Note>{t('prometheus.samples.absent')}</Note>
      ) : (
        <UpSamples target={target} us={us} />
      )}
    </Stage>
  );
}

/** One dot per stored sample of `up`, with the newest at the right. */
function UpSamples({ target, us }: { readonly target: MetricsTarget; readonly us: number }) {
  const t = useText();
  const epochSeconds = useSessionState((state) => state.epochSeconds);
  const spanInUs = INTERVALS_SHOWN * target.intervalInUs;
  const fromUs = Math.max(0, us - spanInUs);
  const { now } = useMetrics(sampleQueriesOf(target), fromUs, Math.round(target.intervalInUs / 2));
  const samples = samplesOf(now?.results ?? [], epochSeconds).filter(
    ({ atUs }) => atUs >= fromUs && atUs <= us,
  );
  const values = samples.map(({ isUp }) => Number(isUp)).join(' ');
  return (
    <>
      <Snippet>{upQueryOf(target)}</Snippet>
      <div className={css.samples} role="img" aria-label={t('prometheus.samples.values', { values })}>
        {[true, false].map((level) => (
          <div key={String(level)}>
            <b>{Number(level)}</b>
            <span>
              {samples
                .filter(({ isUp }) => isUp === level)
                .map(({ atUs }) => (
                  <i key={atUs} style={{ right: `${((us - atUs) / spanInUs) * 100}%` }}>
                    <StatusShape status={level ? 'ready' : 'failed'} />
                  </i>
                ))}
            </span>
          </div>
        ))}
        <p>
          <span>{t('metrics.ago', { time: wholeSeconds(spanInUs) })}</span>
          <span>{t('metrics.value')}</span>
        </p>
      </div>
    </>
  );
}
