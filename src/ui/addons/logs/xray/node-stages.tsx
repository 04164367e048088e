/** The stages of a log line on its node: the container's output, the log file and Filebeat. */
import { FileText } from 'lucide-react';
import { useText } from '../../../kit/i18n.ts';
import { Meter, Note, Snippet, Status } from '../../../widgets/stages/stages.tsx';
import { bytesText } from '../pipeline/bytes.ts';
import { Absent, EventFields, LineStage, type LineStageProps, Message } from './line-stage.tsx';
import css from './logs-xray.module.css';
import { isCollected } from './pick-line.ts';

const FILES_MAX = 3;
/** The time, stream and tag that the runtime writes before each line. */
const CRI_PREFIX = /^\S+ \S+ [FP] /;

export function OutputStage({ picked, journey }: LineStageProps) {
  const t = useText();
  const { key, line, number, lineCount, isDeleted } = picked;
  return (
    <LineStage
      name="stdout"
      journey={journey}
      title={t('logLine.output', { stream: line?.stream ?? 'stdout' })}
      aside={line && t('logLine.number', { n: number, all: lineCount })}
      isGone={isDeleted || line === undefined}
    >
      {line === undefined ? (
        <Absent>{t('logLine.notPrinted', { n: number })}</Absent>
      ) : (
        <p className={css.large} title={line.text}>
          <Message>{line.text}</Message>
        </p>
      )}
      <div className={css.row}>
        <b>Pod {key.split('/').at(-1)}</b>
        {isDeleted && <Status status="failed">{t('logLine.deleted')}</Status>}
      </div>
    </LineStage>
  );
}

/** Why the node's files do not have the line. */
function missingFileCode({ picked, answer: { onNode } }: LineStageProps) {
  if (picked.line === undefined) return 'logLine.notYet';
  if (onNode === null) return 'logLine.file.unreachable';
  return onNode.files.length === 0 ? 'logLine.file.deleted' : 'logLine.file.rotated';
}

export function FileStage(props: LineStageProps) {
  const t = useText();
  const { picked, answer, journey } = props;
  const { files = [], text = null } = answer.onNode ?? {};
  const prefix = CRI_PREFIX.exec(text ?? '')?.[0] ?? '';
  const folder = files[0]?.path.replace(/_[^_/]+\/([^/]+)\/[^/]+$/, '_…/$1/');
  return (
    <LineStage
      name="file"
      journey={journey}
      title={t('logLine.file')}
      aside={picked.node}
      isGone={text === null}
    >
      {text === null ? (
        <Absent>{t(missingFileCode(props))}</Absent>
      ) : (
        <Snippet>
          <p className={css.clamped} title={text}>
            {prefix}
            <Message>{text.slice(prefix.length)}</Message>
          </p>
        </Snippet>
      )}
      <div className={css.files}>
        {files.length === 1 && <Note>{folder}</Note>}
        {files.slice(-FILES_MAX).map(({ path, sizeInBytes, hasLine }) => (
          <p key={path} data-has-line={hasLine} title={path}>
            <FileText aria-hidden />
            <code>{path.split('/').at(-1)}</code>
            {bytesText(sizeInBytes)}
          </p>
        ))}
        {files.length === 1 && (
          <Note>{t(picked.isDeleted ? 'logLine.file.garbage' : 'logLine.file.rotation')}</Note>
        )}
      </div>
    </LineStage>
  );
}

export function FilebeatStage({ picked, answer, journey }: LineStageProps) {
  const t = useText();
  const { filebeat } = answer;
  const isBlocked = journey.blocked.includes('filebeat');
  const reason = isCollected(picked.key) ? 'logLine.filebeat.unread' : 'logLine.filebeat.excluded';
  return (
    <LineStage
      name="filebeat"
      journey={journey}
      title="Filebeat"
      aside={filebeat === null ? <Status status="stopped">{t('logLine.stopped')}</Status> : picked.node}
    >
      {journey.positions.filebeat === 'ahead' ? (
        <Absent>{t(journey.positions.file === 'here' ? reason : 'logLine.notHere')}</Absent>
      ) : (
        <EventFields answer={answer} fields={journey.filebeatFields} />
      )}
      {filebeat !== null && (
        <Meter
          label={t(
            journey.blocked.includes('file')
              ? 'logLine.queue.full'
              : isBlocked
                ? 'logLine.queue.blocked'
                : 'logLine.queue',
          )}
          value={`${filebeat.queue.events} / ${filebeat.queue.max}`}
          share={filebeat.queue.events / Math.max(1, filebeat.queue.max)}
          isWarning={isBlocked}
        />
      )}
    </LineStage>
  );
}
