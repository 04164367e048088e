import type { ReactNode } from 'react';
import { useText } from '../../../kit/i18n.ts';
import css from './fsync-bars.module.css';
import type { WritePathState } from '../../../trace/etcd-write-path.ts';

interface FsyncBarsProps {
  readonly path: WritePathState;
  readonly us: number;
  readonly members: readonly string[];
}

/** Each member's WAL write on a time axis, with a mark where a majority has finished. */
export function FsyncBars({ path: { disks, sentAtUs }, us, members }: FsyncBarsProps): ReactNode {
  const t = useText();
  const endsUs = disks.map(({ untilUs }) => untilUs).sort((a, b) => a - b);
  const majorityUs = endsUs[Math.floor(members.length / 2)] ?? Infinity;
  const spanInUs = 1.1 * Math.max(1, (endsUs.at(-1) ?? us) - sentAtUs);
  const percent = (inUs: number) => `${(100 * inUs) / spanInUs}%`;
  return (
    <div className={css.bars} data-subject="fsync">
      {members.map((member) => {
        const disk = disks.find((one) => one.member === member);
        return (
          <div key={member} className={css.row}>
            {member}
            <span>
              {disk && (
                <i
                  data-done={disk.untilUs <= us}
                  style={{
                    left: percent(disk.fromUs - sentAtUs),
                    width: percent(Math.max(0, Math.min(us, disk.untilUs) - disk.fromUs)),
                  }}
                />
              )}
            </span>
          </div>
        );
      })}
      <div className={css.axis}>
        <small>{t('xray.etcd.fsync.axis')}</small>
        {majorityUs <= us && (
          <b
            style={{ width: percent(majorityUs - sentAtUs) }}
            data-early={majorityUs - sentAtUs < spanInUs / 2}
          >
            <span data-subject="majority">{t('xray.etcd.fsync.majority')}</span>
          </b>
        )}
      </div>
    </div>
  );
}
