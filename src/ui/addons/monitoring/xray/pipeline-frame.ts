/** How far each motion of the pipeline's picture has got. Messages take milliseconds, so they are slowed down. */
import { glide, ramp } from '../../../diagram/easing.ts';
import { lerp } from '../../../diagram/geometry.ts';
import type { PlayedStep } from '../../../xray/frame/picture.tsx';
import type { AlertPipeline } from './pipeline-model.ts';

/** Outside lessons, one message takes this long. */
const FLIGHT_IN_US = 1_500_000;

/** All but `us` go from 0 to 1. */
type Motions = Readonly<
  Record<'us' | 'watch' | 'request' | 'response' | 'sample' | 'rule' | 'alert' | 'notification', number>
>;

export interface PipelineFrame extends Motions {
  readonly state: 'inactive' | 'pending' | 'firing';
}

/** Time passes first. Then the messages of the step's subjects travel. */
function stepMotionsOf({ atUs, standUs, progress, subjects }: PlayedStep): Motions {
  const play = (isNamed: boolean, from: number, to: number) => (isNamed ? glide(progress, from, to) : 1);
  const names = (subject: string) => subjects.includes(subject);
  const isScrape = names('scrape') || names('samples');
  const scraped = subjects.join() === 'discovery' ? 0 : 1;
  return {
    us: lerp(atUs, standUs, ramp(progress, 0.05, 0.65)),
    watch: play(names('discovery'), 0.15, 0.8),
    request: scraped * play(isScrape, 0.1, 0.4),
    response: scraped * play(isScrape, 0.45, 0.7),
    sample: scraped * play(isScrape, 0.7, 0.95),
    rule: play(names('rule') && !names('alert'), 0.15, 0.85),
    alert: play(names('alert'), 0.66, 0.98),
    notification: play(names('notification'), 0.66, 0.98),
  };
}

function liveMotionsOf({ target, firesAtUs, notice }: AlertPipeline, us: number): Motions {
  const flight = (startUs: number) => glide(us - startUs, 0, FLIGHT_IN_US);
  const { scrapedAtUs = -1, intervalInUs = 1, health } = target ?? {};
  const startUs = us - ((us - scrapedAtUs) % intervalInUs);
  const isOpen = us - scrapedAtUs >= intervalInUs;
  return {
    us,
    watch: 1,
    request: flight(startUs),
    response: health === 'down' ? 1 : isOpen ? 0 : flight(startUs + FLIGHT_IN_US),
    sample: 1,
    rule: 1,
    alert: flight(firesAtUs),
    notification: flight(notice?.toldAtUs ?? 0),
  };
}

/** In a lesson, `pipeline` is that of the step's hold, and what it has not reached yet is taken back. */
export function pipelineFrameOf(pipeline: AlertPipeline, at: PlayedStep | number): PipelineFrame {
  const { target, alert, firesAtUs, notice } = pipeline;
  const motions = typeof at === 'number' ? liveMotionsOf(pipeline, at) : stepMotionsOf(at);
  const { us } = motions;
  const isActive = alert !== undefined && us >= alert.activeAtUs;
  const state = !isActive ? 'inactive' : us < firesAtUs ? 'pending' : alert.state;
  return {
    ...motions,
    ...(target === undefined || target.scrapedAtUs < 0 ? { request: 0, response: 0 } : {}),
    state,
    alert: state === 'firing' ? motions.alert : 0,
    notification: notice?.isMuted === false && us >= notice.toldAtUs ? motions.notification : 0,
  };
}
