/** What each stage knows about the followed line, in words. */
import type { LogLineAnswer } from '../../../../protocol/addons/logs.ts';
import { type Translate, useText } from '../../../kit/i18n.ts';
import { type FactRows, Facts } from '../../../xray/generic/facts.tsx';
import { bytesText } from '../pipeline/bytes.ts';
import type { LineJourney } from './line-model.ts';
import { isCollected, type PickedLine } from './pick-line.ts';

export interface LineProps {
  readonly picked: PickedLine;
  readonly answer: LogLineAnswer;
  readonly journey: LineJourney;
}

/** Why the line is not in the search yet. Empty once it is. */
export function delayOf(
  t: Translate,
  { picked, answer, journey: { positions, blocked, isLost } }: LineProps,
): string {
  if (picked.line === undefined) return t('logLine.notPrinted', { n: picked.number });
  if (isLost) return t('logLine.lost');
  if (positions.search === 'here') return '';
  if (positions.shard === 'here') return t('logLine.search.refresh');
  if (!isCollected(picked.key)) return t('logLine.filebeat.excluded');
  if (positions.file === 'here')
    return t(answer.filebeat && blocked.includes('file') ? 'logLine.queue.full' : 'logLine.filebeat.unread');
  if (blocked.some((stage) => positions[stage] === 'here')) return t('logLine.queue.blocked');
  return t(answer.isComplete ? 'logLine.search.none' : 'logLine.unavailable');
}

function fileFactOf(t: Translate, { picked, answer: { onNode } }: LineProps): string {
  if (onNode === null) return t('logLine.file.unreachable');
  if (picked.line === undefined) return t('logLine.notYet');
  if (onNode.text === null)
    return t(onNode.files.length === 0 ? 'logLine.file.deleted' : 'logLine.file.rotated');
  return `${onNode.text} · ${t(picked.isDeleted ? 'logLine.file.garbage' : 'logLine.file.rotation')}`;
}

export function LineFacts(props: LineProps) {
  const t = useText();
  const { key, line, number: n, lineCount: all } = props.picked;
  const { onNode, logstash, stored, fields } = props.answer;
  const retried = logstash?.workers.reduce((sum, { events }) => sum + events, 0) ?? 0;
  const files = (onNode?.files ?? []).map((file) => `${file.path} (${bytesText(file.sizeInBytes)})`);
  const copies = (stored?.copies ?? []).map(({ member, isPrimary, state }) => {
    const role = t(isPrimary ? 'logLine.primary' : 'logLine.replica');
    return `${role}: ${state === 'UNASSIGNED' ? t('discover.nowhere') : member}`;
  });
  const query = `kubernetes.pod.name: ${key.split('/').at(-1)}`;
  const rows: FactRows = {
    stdout: [
      t('logLine.output', { stream: line?.stream ?? 'stdout' }),
      line?.text,
      t('logLine.number', { n, all }),
    ],
    file: [t('logLine.file'), ...files, fileFactOf(t, props)],
    logstash: [
      'Logstash',
      props.journey.blocked.includes('logstash') && t('logLine.logstash.retrying', { n: retried }),
    ],
    shard: [
      'Elasticsearch',
      stored && `${stored.index} · ${t('logLine.shard', { n: stored.shard })}`,
      ...copies,
    ],
    search: [t('logLine.search'), query, delayOf(t, props) || t('logLine.found')],
    fields: [t('logLine.fields'), ...fields.map(([name, value]) => `${name}: ${value}`)],
  };
  return <Facts title={t('logLine.view.line')} rows={rows} />;
}
