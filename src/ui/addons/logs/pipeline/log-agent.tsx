import type { LogAgentDetail } from '../../../../protocol/view-state.ts';
import { useText } from '../../../kit/i18n.ts';
import { Card } from '../../../inside/generic/card.tsx';
import table from '../../../inside/generic/generic-xray.module.css';
import { bytesText } from './bytes.ts';
import { PipelineFlow, FlowStage, FlowLink } from './pipeline-flow.tsx';
import css from './pipeline-flow.module.css';
import '../texts.ts';

/** What ships the logs of a node: files, the queue, the way to Logstash, and which of them holds up the others. */
export function LogAgent({ detail }: { readonly detail: LogAgentDetail }) {
  const t = useText();
  const { files, fileCount, queue, link, server, underWay, lostLines, lostInBytes } = detail;
  const isFull = queue.events >= queue.max;
  const behind = files.reduce((sum, file) => sum + file.sizeInBytes - file.readInBytes, 0);
  return (
    <>
      <Card title={t('xray.logs.way')} wide>
        <PipelineFlow label={t('xray.logs.way')}>
          <FlowStage
            title={t('xray.logs.files')}
            amount={String(fileCount)}
            note={behind === 0 ? t('xray.logs.allRead') : t('xray.logs.unread', { size: bytesText(behind) })}
          />
          <FlowLink held={isFull}>{t(isFull ? 'xray.logs.readsNoMore' : 'xray.logs.reads')}</FlowLink>
          <FlowStage
            title={t('xray.logs.queue')}
            amount={`${queue.events} / ${queue.max}`}
            share={queue.events / Math.max(1, queue.max)}
            note={isFull ? t('xray.logs.full') : ''}
          />
          <FlowLink held={link === 'resting' || link === 'held-up'}>{t(`xray.logs.link.${link}`)}</FlowLink>
          <FlowStage title="Logstash" amount={server} note={t('xray.logs.underWay', { n: underWay })} />
        </PipelineFlow>
      </Card>
      <Card title={t('xray.logs.lines')}>
        <dl className={table.rows}>
          {[
            ['read', String(detail.readLines)],
            ['acked', String(detail.ackedEvents)],
            ['resent', String(detail.resentEvents)],
            ['lost', lostInBytes === 0 ? '0' : `${lostLines} (${bytesText(lostInBytes)})`],
          ].map(([name, value]) => (
            <div key={name}>
              <dt>{t.say({ code: `xray.logs.count.${name}` })}</dt>
              <dd>{value}</dd>
            </div>
          ))}
        </dl>
        {lostInBytes > 0 && <p className="t3">{t('xray.logs.whyLost')}</p>}
      </Card>
      <Files files={files} fileCount={fileCount} />
    </>
  );
}

function Files({ files, fileCount }: Pick<LogAgentDetail, 'files' | 'fileCount'>) {
  const t = useText();
  return (
    <Card title={t('xray.logs.files')} count={fileCount} empty={t('xray.logs.noFile')} wide>
      <table className={table.table}>
        <thead>
          <tr>
            <th scope="col">{t('xray.logs.container')}</th>
            <th scope="col">{t('xray.logs.arrived')}</th>
            <th scope="col" className={table.number}>
              {t('xray.logs.size')}
            </th>
          </tr>
        </thead>
        <tbody>
          {files.map(({ name, sizeInBytes, readInBytes, ackedInBytes }, i) => {
            const shares = [readInBytes, ackedInBytes].map(
              (bytes) => (100 * bytes) / Math.max(1, sizeInBytes),
            );
            return (
              // Two files of one container have one name.
              <tr key={`${name} ${i}`}>
                <th scope="row">{name}</th>
                <td>
                  <span
                    className={css.file}
                    role="img"
                    aria-label={t('xray.logs.place', {
                      read: bytesText(readInBytes),
                      acked: bytesText(ackedInBytes),
                    })}
                  >
                    <i style={{ width: `${shares[0]}%` }} />
                    <i style={{ width: `${shares[1]}%` }} />
                  </span>
                </td>
                <td className={table.number}>{bytesText(sizeInBytes)}</td>
              </tr>
            );
          })}
        </tbody>
      </table>
      {fileCount > files.length && (
        <p className="t3">{t('xray.more', { count: fileCount - files.length })}</p>
      )}
    </Card>
  );
}
