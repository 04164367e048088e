/** The diagnosis of the whole snapshot, and of the selected object. */
import { Scale } from 'lucide-react';
import { useMemo } from 'react';
import { diagnose, diagnoseSubject } from '../../diagnosis/diagnose.ts';
import { keyOf } from '../../kube/json/value.ts';
import type { ClusterSnapshot } from '../../snapshot/snapshot.ts';
import { Button } from '../kit/button.tsx';
import { useText } from '../kit/i18n.ts';
import { StatusShape } from '../kit/status-glyph.tsx';
import { Inspector } from '../panels/inspector/inspector.tsx';
import { openOnCanvas } from '../session/change-canvas.ts';
import { useSession, useSessionState } from '../session/hooks.ts';
import { objectSelection } from '../session/inspection.ts';
import { CodeText } from '../widgets/diagnosis/code-text.tsx';
import { SnapshotNotes } from './notes.tsx';
import css from './snapshot.module.css';

export function Problems({ snapshot }: { readonly snapshot: ClusterSnapshot }) {
  const t = useText();
  const session = useSession();
  const chains = useMemo(() => diagnose(snapshot), [snapshot]);
  return (
    <div className={css.problems}>
      <h2>{chains.length === 0 ? t('snapshot.problems.none') : t('shell.problems', { n: chains.length })}</h2>
      <p>{t('snapshot.problems.scope')}</p>
      <SnapshotNotes snapshot={snapshot} />
      {chains.map(
        ({ links: [first], rootCause }, i) =>
          first && (
            <button key={i} type="button" onClick={() => session.select(objectSelection(first.subject))}>
              <StatusShape status="failed" />
              <b>
                <CodeText text={first.claim} />
              </b>
              <span>
                <CodeText text={rootCause.text} />
              </span>
            </button>
          ),
      )}
    </div>
  );
}

export function ObjectPanel({
  snapshot,
  onExplain,
}: {
  readonly snapshot: ClusterSnapshot;
  readonly onExplain: () => void;
}) {
  const t = useText();
  const session = useSession();
  const key = useSessionState(({ selection }) => selection?.id ?? '');
  const object = snapshot.objects.get(key);
  if (object === undefined) return null;
  const chains = diagnoseSubject(snapshot, key);
  const pending = new Set(snapshot.cluster.pending.map((pod) => `pods/${keyOf(pod)}`));
  const placing = [key, ...chains.flatMap(({ affected }) => affected)].find((one) => pending.has(one));
  const explain = () => {
    if (placing) openOnCanvas(session, { kind: 'pending', pod: placing });
    onExplain();
  };
  const notice = (
    <div className={css.notice}>
      {placing && (
        <Button icon={Scale} onClick={explain}>
          {t('hands.showObstacles')}
        </Button>
      )}
      <p>{t('snapshot.redacted')}</p>
    </div>
  );
  return (
    <aside className={css.object} aria-label={t('shell.inspector')}>
      <Inspector isReadOnly notice={notice} />
    </aside>
  );
}
