/** The diagnosis of the whole snapshot, and of the selected object. */
import { Scale, X } from 'lucide-react';
import { useMemo } from 'react';
import { diagnose, diagnoseSubject } from '../../diagnosis/diagnose.ts';
import { type JsonObject, keyOf } from '../../kube/json/value.ts';
import { printYaml } from '../../kube/printers/yaml-json.ts';
import type { ClusterSnapshot } from '../../snapshot/snapshot.ts';
import { Button, IconButton } from '../kit/button.tsx';
import { useText } from '../kit/i18n.ts';
import { StatusShape } from '../kit/status-glyph.tsx';
import { ChainView } from '../panels/inspector/diagnosis/chain-view.tsx';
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
  return (
    <aside key={key} className={css.object} aria-label={t('shell.inspector')}>
      <header>
        <h2>
          {object.kind} <code>{keyOf(object)}</code>
        </h2>
        <IconButton icon={X} label={t('snapshot.deselect')} onClick={() => session.select(null)} />
      </header>
      {placing && (
        <Button icon={Scale} onClick={explain}>
          {t('hands.showObstacles')}
        </Button>
      )}
      {chains.map((chain, i) => (
        <section key={i}>
          <ChainView
            chain={chain}
            selected={key}
            onSelect={(subject) => snapshot.objects.get(subject) && session.select(objectSelection(subject))}
          />
          <p className={css.note}>
            <CodeText text={chain.rootCause.text} />
          </p>
        </section>
      ))}
      <p>{t('snapshot.redacted')}</p>
      <pre>{printYaml(object as JsonObject)}</pre>
    </aside>
  );
}
