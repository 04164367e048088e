/** The six places that a log line passes. Each is drawn around x = 0, above the rail. */
import { Database, FileText, Search } from 'lucide-react';
import { clamp, rect } from '../../../diagram/geometry.ts';
import { fitText } from '../../../diagram/text-width.ts';
import { type Translate, useText } from '../../../kit/i18n.ts';
import { Box, Icon, Label, mix } from '../../../scene/shapes/basics.tsx';
import { Block, FAILED, Ghost, WELL } from '../../../scene/shapes/block.tsx';
import { bytesText } from '../pipeline/bytes.ts';
import type { LineProps } from './line-facts.tsx';
import type { LineStageName } from './line-model.ts';

const BODY = rect(-66, 82, 132, 56);
const CENTRE = { x: 0, y: 110 };

interface StationProps extends LineProps {
  readonly stage: LineStageName;
  readonly colour: string;
  /** The line has been here, as far as the picture has got. */
  readonly isReached: boolean;
  /** 0 to 1, as the Pod disappears. */
  readonly deleted: number;
}

/** A stage that is missing has no note, and shows its failure instead. */
function textsOf(t: Translate, { stage, picked, answer, isReached, deleted }: StationProps) {
  const { onNode, filebeat, logstash, stored, memberCount } = answer;
  const file = onNode?.files.find(({ hasLine }) => hasLine) ?? onNode?.files.at(-1);
  const queueOf = (of: typeof filebeat | typeof logstash) => of && `${of.queue.events} / ${of.queue.max}`;
  const [gone, stopped] = [t('logLine.deleted'), t('logLine.stopped')];
  const shard = stored ? t('logLine.shard', { n: stored.shard }) : '';
  const texts: Record<LineStageName, [title: string, note: string | null, failure?: string]> = {
    stdout: ['Pod', deleted > 0.5 ? null : (picked.line?.stream ?? 'stdout'), gone],
    file: [
      t('logLine.file'),
      file ? bytesText(file.sizeInBytes) : null,
      onNode ? (picked.line ? gone : '') : stopped,
    ],
    filebeat: ['Filebeat', queueOf(filebeat), stopped],
    logstash: ['Logstash', queueOf(logstash), stopped],
    shard: ['Elasticsearch', memberCount === 0 ? null : shard, stopped],
    search: ['Kibana', isReached ? t('logLine.found') : ''],
  };
  return texts[stage];
}

function Shape({ stage, picked, answer, journey, colour, isReached, deleted }: StationProps) {
  const t = useText();
  const inkOf = (hasLine: boolean) => (isReached && hasLine ? colour : 'var(--t3)');
  if (stage === 'search') return <Icon icon={Search} {...CENTRE} size={58} colour={inkOf(true)} />;
  if (stage === 'file')
    return <Icon icon={FileText} {...CENTRE} size={60} colour={inkOf(Boolean(answer.onNode?.text))} />;
  if (stage === 'shard')
    return (answer.stored?.copies ?? [{ isPrimary: true, hasLine: false }]).map((copy, i, all) => {
      const [x, size] = [(i - (all.length - 1) / 2) * (104 / all.length), copy.isPrimary ? 58 : 44];
      return <Icon key={i} icon={Database} {...CENTRE} x={x} size={size} colour={inkOf(copy.hasLine)} />;
    });
  const block = { box: BODY, name: picked.key.split('/').at(-1) ?? '', colour };
  if (stage === 'stdout')
    return deleted < 0.5 ? (
      <Block {...block} muted={deleted * 2} />
    ) : (
      <Ghost {...block} rejected={deleted * 2 - 1} />
    );
  const { events = 0, max = 1 } = answer[stage]?.queue ?? {};
  // One event must be visible in a queue of thousands.
  const width = events === 0 ? 0 : clamp((events / max) * BODY.width, 5, BODY.width);
  const fill = journey.blocked.includes(stage) ? 'var(--st-warning)' : 'var(--st-pending)';
  return (
    <>
      <Box box={BODY} fill={WELL} stroke="var(--line3)" strokeWidth={1.5} />
      <Box box={{ ...BODY, x: -BODY.x - width, width }} fill={mix(WELL, fill, 0.55)} />
      <Label {...CENTRE} size={20} anchor="middle">
        {t('logLine.queue')}
      </Label>
    </>
  );
}

export function Station(props: StationProps) {
  const [title, note, failure = ''] = textsOf(useText(), props);
  return (
    <>
      <Label x={0} y={60} size={21} weight={600} anchor="middle">
        {title}
      </Label>
      <Shape {...props} />
      <Label x={0} y={160} size={20} anchor="middle" fill={note === null ? FAILED : 'var(--t2)'}>
        {fitText(note ?? failure, 156, 20)}
      </Label>
    </>
  );
}
