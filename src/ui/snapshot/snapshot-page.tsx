/** A real cluster's snapshot, read-only, over the whole page. */
import { Camera, Laptop, X } from 'lucide-react';
import { type ComponentType, type ReactNode, useEffect, useState } from 'react';
import type { ClusterSnapshot } from '../../snapshot/snapshot.ts';
import { Button } from '../kit/button.tsx';
import { focusRegion } from '../kit/focus-region.ts';
import { useText } from '../kit/i18n.ts';
import { Sheet } from '../kit/sheet.tsx';
import { SegmentedControl } from '../kit/tabs.tsx';
import { ObjectsView } from '../objects/objects-view.tsx';
import { Logo } from '../panels/top-bar/logo.tsx';
import { LanguageMenu } from '../panels/top-bar/top-bar.tsx';
import { followPreferences } from '../session/follow-preferences.ts';
import { SessionProvider, useSession } from '../session/hooks.ts';
import { goTo, previousPlaceOf } from '../session/places/navigator.ts';
import { importedSession } from '../session/read-only-view.ts';
import type { Session } from '../session/session.ts';
import { openSnapshot } from '../session/snapshot-request.ts';
import { NewPod } from './new-pod.tsx';
import { NodesView } from './nodes-view.tsx';
import { ObjectPanel, Problems } from './problems.tsx';
import { OpenForm } from './open-form.tsx';
import css from './snapshot.module.css';
import './texts.ts';
import { useReading } from './use-reading.ts';
import { WhyPending } from './why-pending.tsx';

const VIEWS = ['pending', 'cluster', 'objects', 'problems', 'new'] as const;

const close = (session: Session): void => void goTo(session, previousPlaceOf(session) ?? { kind: 'start' });

function Bar({ name, children }: { readonly name?: string; readonly children?: ReactNode }) {
  const t = useText();
  const session = useSession();
  return (
    <header className={css.bar}>
      <div>
        <Logo />
        {name === undefined ? (
          <b>{t('shell.title')}</b>
        ) : (
          <Button icon={Camera} title={t('snapshot.another')} onClick={() => openSnapshot()}>
            <span>{name}</span>
          </Button>
        )}
        <em>
          <Laptop size={18} aria-hidden /> {t('snapshot.local')}
        </em>
      </div>
      {children && <nav>{children}</nav>}
      <div>
        <LanguageMenu />
        <Button look="quiet" icon={X} onClick={() => close(session)}>
          {t('shell.close')}
        </Button>
      </div>
    </header>
  );
}

interface SnapshotPageProps {
  readonly files: readonly File[];
  /** Keeps a failure within its view. */
  readonly Boundary: ComponentType<{ readonly children: ReactNode }>;
}

function Opened({ files, Boundary, snapshot }: SnapshotPageProps & { readonly snapshot: ClusterSnapshot }) {
  const t = useText();
  const page = useSession();
  const [session] = useState(() => importedSession(page, snapshot));
  useEffect(() => followPreferences(session, page), [session, page]);
  const [view, setView] = useState<(typeof VIEWS)[number]>('pending');
  const show = (id: typeof view) => {
    session.select(null);
    setView(id);
  };
  const views = {
    pending: <WhyPending snapshot={snapshot} />,
    cluster: <NodesView snapshot={snapshot} />,
    objects: <ObjectsView />,
    problems: <Problems snapshot={snapshot} />,
    new: <NewPod snapshot={snapshot} />,
  };
  return (
    <>
      <Bar
        name={
          files.length > 1 ? t('snapshot.files', { n: files.length }) : files[0]?.name || t('snapshot.pasted')
        }
      >
        <SegmentedControl
          label={t('snapshot.views')}
          options={VIEWS.map((id) => ({ id, label: t(`snapshot.view.${id}`) }))}
          value={view}
          onChange={show}
        />
      </Bar>
      <div className={css.body}>
        <SessionProvider session={session}>
          <Boundary key={view}>
            <div className={css.view}>{views[view]}</div>
            <ObjectPanel snapshot={snapshot} onExplain={() => show('pending')} />
          </Boundary>
        </SessionProvider>
      </div>
    </>
  );
}

export function SnapshotPage(props: SnapshotPageProps) {
  const t = useText();
  const reading = useReading(props.files);
  const session = useSession();
  return (
    // Escape must not discard a snapshot that took a while to read.
    <Sheet
      open
      bare
      place="page"
      title={t('snapshot.title')}
      onOpenChange={() => reading.state !== 'done' && close(session)}
    >
      <div ref={focusRegion} tabIndex={-1} className={css.page}>
        {reading.state === 'done' ? (
          <Opened {...props} snapshot={reading.snapshot} />
        ) : (
          <>
            <Bar />
            <OpenForm reading={reading} />
          </>
        )}
      </div>
    </Sheet>
  );
}
