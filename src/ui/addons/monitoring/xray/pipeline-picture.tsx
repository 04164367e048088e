/** One scrape becoming a sample, an alert and a notification. */
import { ramp } from '../../../diagram/easing.ts';
import { centreOf, point, type Rect, rect, rectAround, rightOf } from '../../../diagram/geometry.ts';
import { routeThrough } from '../../../diagram/route.ts';
import { fitText, textWidth } from '../../../diagram/text-width.ts';
import { useText } from '../../../kit/i18n.ts';
import { Box, Fade, Glyph, Label, mix } from '../../../scene/shapes/basics.tsx';
import { FAILED, WELL } from '../../../scene/shapes/block.tsx';
import { Panel, Trail, Wire } from '../../../scene/shapes/component.tsx';
import { useAtPlayhead, useRoster } from '../../../session/hooks.ts';
import { Lit, usePlayedStep, XrayPicture } from '../../../xray/frame/picture.tsx';
import { type PipelineFrame, pipelineFrameOf } from './pipeline-frame.ts';
import type { AlertPipeline } from './pipeline-model.ts';
import { SampleAxis } from './sample-axis.tsx';
import { HEALTH_STATUS, roleKindOf, waitTextOf } from './stage-props.ts';

const WIDE = {
  source: rect(0, 0, 210, 76),
  error: rect(440, 44, 300, 32),
  target: rect(760, 0, 200, 76),
  prometheus: rect(0, 96, 960, 254),
  alertmanager: rect(330, 368, 270, 82),
  receiver: rect(800, 368, 160, 82),
  watch: [point(210, 20), point(340, 20), point(340, 96)],
  request: [point(400, 96), point(400, 20), point(760, 20)],
  response: [point(760, 60), point(440, 60), point(440, 96)],
  alert: [point(90, 350), point(90, 409), point(330, 409)],
  notification: [point(600, 409), point(800, 409)],
};
const NARROW: typeof WIDE = {
  source: rect(0, 0, 210, 76),
  error: rect(270, 140, 210, 32),
  target: rect(230, 0, 250, 76),
  prometheus: rect(0, 180, 480, 254),
  alertmanager: rect(0, 510, 270, 82),
  receiver: rect(320, 568, 160, 82),
  watch: [point(80, 76), point(80, 180)],
  request: [point(260, 180), point(260, 76)],
  response: [point(400, 76), point(400, 180)],
  alert: [point(135, 434), point(135, 510)],
  notification: [point(270, 526), point(440, 526), point(440, 568)],
};
/** Each message's colour, and the share of its wire at which its label stays. */
const MESSAGES = {
  watch: ['var(--now)', 0.33],
  request: ['var(--w-http)', 0.66],
  response: ['var(--st-ready)', 0.62],
  alert: [FAILED, 0.55],
  notification: ['var(--st-warning)', 0.48],
} as const;

interface PartProps {
  readonly pipeline: AlertPipeline;
  readonly frame: PipelineFrame;
  readonly places: typeof WIDE;
}

function Message({ name, text, frame, places }: PartProps & { name: keyof typeof MESSAGES; text: string }) {
  const [route, share, [colour, rest]] = [routeThrough(places[name]), frame[name], MESSAGES[name]];
  const [at, shown] = [route.at(share * rest), fitText(text, 200, 20)];
  return (
    <>
      <Wire points={places[name]} />
      <Trail route={route} share={share} colour={colour} isWatch={name === 'watch'} />
      <Fade opacity={share * 10}>
        <Box box={rectAround(at, textWidth(shown, 20) + 22, 32)} radius={16} fill={colour} />
        <Label {...at} size={20} weight={600} anchor="middle" fill="var(--pill-ink)">
          {shown}
        </Label>
      </Fade>
    </>
  );
}

function Card({ box, kind, title, note = '' }: { box: Rect; kind: string; title: string; note?: string }) {
  return (
    <Panel box={box} kind={kind} title={fitText(title, box.width - 44, 20)} light={1}>
      <Label x={box.x + 16} y={box.y + 56} size={20} fill="var(--t2)">
        {fitText(note, box.width - 52, 20)}
      </Label>
    </Panel>
  );
}

function Discovery(props: PartProps) {
  const t = useText();
  const { role, targetCount = 0 } = props.pipeline.sources.find((one) => one.isFollowed) ?? {};
  const [kind, title] = role === 'static' ? ['prometheus-operator', 'prometheus.yml'] : ['kube-apiserver'];
  const note = role === 'static' ? 'static_configs' : role ? `watch ${roleKindOf(role)}` : '';
  return (
    <Lit subject="discovery">
      <Card box={props.places.source} kind={kind} title={title ?? kind} note={note} />
      <Message {...props} name="watch" text={t('prometheus.targets', { n: targetCount })} />
    </Lit>
  );
}

function Scrape(props: PartProps) {
  const { pipeline, frame, places } = props;
  const { labels = {}, url = '', error = '', health = 'unknown' } = pipeline.target ?? {};
  const { pod, instance = '–', job = '' } = labels;
  return (
    <>
      <Lit subject="discovery scrape">
        <Fade opacity={0.3 + ramp(frame.watch, 0.8, 1)}>
          <Card box={places.target} kind={pod ? 'pod' : 'node'} title={pod ?? instance} note={job} />
        </Fade>
        <g role="img" aria-label={health} opacity={frame.sample}>
          <Glyph status={HEALTH_STATUS[health]} x={rightOf(places.target) - 22} y={55} size={24} />
        </g>
      </Lit>
      <Lit subject="scrape">
        <Message {...props} name="request" text={`GET ${url.replace(/^\w+:\/\/[^/]+/, '')}`} />
        {health !== 'down' && <Message {...props} name="response" text="200 OK" />}
        <Fade opacity={frame.response}>
          <Label {...centreOf(places.error)} size={20} weight={600} anchor="middle" fill={FAILED}>
            {fitText(error.split(': ').at(-1) ?? '', places.error.width, 20)}
          </Label>
        </Fade>
      </Lit>
    </>
  );
}

function Notification(props: PartProps) {
  const t = useText();
  const isRunning = useRoster().some(({ kind }) => kind === 'alertmanager');
  const { rule, notice, groupSize } = props.pipeline;
  const note = notice?.receiver ?? '';
  const { alertmanager: box, receiver } = props.places;
  const wait = rect(box.x + 10, box.y + 42, box.width - 20, 30);
  const waited = notice ? ramp(props.frame.us, notice.startsAtUs - 1, notice.toldAtUs) : 0;
  const status = notice?.isMuted ? t('prometheus.notice.muted') : notice && waitTextOf(notice);
  return (
    <>
      <Lit subject="alert">{isRunning && <Message {...props} name="alert" text={rule?.name ?? ''} />}</Lit>
      <Lit subject={props.frame.alert > 0 ? 'alert notification' : 'notification'}>
        <Card box={box} kind="alertmanager" title="Alertmanager" />
        <Box box={wait} fill={WELL} />
        <Box box={{ ...wait, width: wait.width * waited }} fill={mix(WELL, 'var(--st-warning)', 0.4)} />
        <Label {...centreOf(wait)} size={20} anchor="middle" fill={isRunning ? 'var(--t1)' : FAILED}>
          {isRunning ? status : t('prometheus.notice.stopped')}
        </Label>
      </Lit>
      <Lit subject="notification">
        <Card box={receiver} kind="action" title={t('prometheus.notice.receiver')} note={note} />
        <Message {...props} name="notification" text={t('prometheus.notice.alerts', { n: groupSize })} />
      </Lit>
    </>
  );
}

export function PipelinePicture({ pipeline }: { readonly pipeline: AlertPipeline }) {
  const t = useText();
  const us = useAtPlayhead((_, now) => now);
  const frame = pipelineFrameOf(pipeline, usePlayedStep() ?? us);
  const draw = (props: PartProps, { prometheus, response } = props.places) => (
    <>
      <Card box={prometheus} kind="prometheus" title="Prometheus" />
      <Discovery {...props} />
      <Scrape {...props} />
      <Notification {...props} />
      <SampleAxis {...props} panel={prometheus} inlet={point(response.at(-1)?.x ?? 0, 0)} />
    </>
  );
  return (
    <XrayPicture label={t('prometheus.view.pipeline')}>
      {(isNarrow) => draw({ pipeline, frame, places: isNarrow ? NARROW : WIDE })}
    </XrayPicture>
  );
}
