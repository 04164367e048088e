/** The toolbar above the picture and the caption below it. */
import { Footprints, ChartLine, ChevronLeft, FileText, Layers, Route, UsersRound, X } from 'lucide-react';
import { FULL_PRESET } from '../../protocol/default-world.ts';
import { ARCHITECTURE_LAYERS } from '../../protocol/step-view.ts';
import { Button, IconButton } from '../kit/button.tsx';
import { useText } from '../kit/i18n.ts';
import { SegmentedControl } from '../kit/tabs.tsx';
import { layerOf, tourOf } from '../session/canvas.ts';
import { setArchitecture } from '../session/change-canvas.ts';
import { useAtPlayhead, useSession, useSessionState } from '../session/hooks.ts';
import type { ArchitectureLayer } from '../session/state.ts';
import { Announcer } from '../widgets/caption/announcer.tsx';
import css from './architecture-view.module.css';
import { openArchitecture } from './open-architecture.ts';
import { SAMPLE_APP_KEY } from './sample-app.ts';
import { StepList } from './step-list.tsx';
import { stepTour, TOUR } from './tour.ts';
import { useArchitectureCaption } from './use-architecture-caption.ts';

const LAYER_ICONS = {
  control: Route,
  traffic: UsersRound,
  metrics: ChartLine,
  logs: FileText,
  federation: Layers,
};

export function Toolbar() {
  const t = useText();
  const session = useSession();
  const layer = useSessionState(layerOf);
  const tour = useSessionState(tourOf);
  const choose = (id: ArchitectureLayer) => setArchitecture(session, { layer: id, tour: null });
  return (
    <div className={css.toolbar}>
      {/* The tour's last step is about the layers. */}
      {tour !== null && tour < TOUR.length - 1 ? (
        <div className={css.legend} />
      ) : (
        <SegmentedControl
          label={t('architecture.layers')}
          options={ARCHITECTURE_LAYERS.map((id) => ({
            id,
            label: t(`architecture.layer.${id}`),
            icon: LAYER_ICONS[id],
          }))}
          value={layer}
          onChange={choose}
        />
      )}
      <span className={css.end}>
        {tour === null ? (
          <>
            <OpenWorldButton />
            <Button icon={Footprints} onClick={() => void openArchitecture(session, { tour: true })}>
              {t('architecture.tour.start')}
            </Button>
          </>
        ) : (
          <>
            <span className="numbers">
              {t('architecture.tour.position', { n: tour + 1, of: TOUR.length })}
            </span>
            <IconButton
              icon={X}
              label={t('architecture.tour.exit')}
              onClick={() => setArchitecture(session, { tour: null })}
            />
          </>
        )}
      </span>
    </div>
  );
}

/** Offers the world in which the lit layer has everything to show. */
function OpenWorldButton() {
  const t = useText();
  const session = useSession();
  const layer = useSessionState(layerOf);
  const world = useSessionState((state) => state.world);
  const isFederation = useSessionState((state) => state.clusters.length > 0);
  const isReady = useSessionState((state) => state.engine !== 'starting');
  const hasApp = useAtPlayhead((trace) => trace.objectHistory(SAMPLE_APP_KEY).length > 0);
  const isComplete = layer === 'federation' ? isFederation : world === FULL_PRESET && hasApp;
  if (isComplete || !isReady) return null;
  const target = layer === 'federation' ? 'federation' : world === FULL_PRESET ? 'app' : 'full';
  return (
    <Button
      data-open-world
      look={layer === 'federation' ? 'primary' : 'plain'}
      onClick={() => void openArchitecture(session, { layer })}
    >
      {t(`architecture.open.${target}`)}
    </Button>
  );
}

function TourButtons({ tour }: { readonly tour: number }) {
  const t = useText();
  const session = useSession();
  return (
    <>
      <Button icon={ChevronLeft} disabled={tour === 0} onClick={() => stepTour(session, -1)}>
        {t('shell.back')}
      </Button>
      <Button look="primary" keyName="PgDn" onClick={() => stepTour(session, 1)}>
        {t(tour === TOUR.length - 1 ? 'architecture.tour.finish' : 'shell.next')}
      </Button>
    </>
  );
}

export function Caption() {
  const t = useText();
  const caption = useArchitectureCaption();
  const tour = useSessionState(tourOf);
  if (caption === null) return null;
  return (
    <section className={css.caption} aria-label={t('architecture.caption')} data-tour={tour !== null}>
      <div>
        <h2 className={css.what}>{caption.isStepCurrent ? caption.why : caption.what}</h2>
        {caption.storyline ? (
          <StepList storyline={caption.storyline} />
        ) : (
          <p className={css.why}>{caption.why}</p>
        )}
      </div>
      <Announcer id={caption.id} text={`${caption.what} ${caption.why}`} />
      {tour !== null && <TourButtons tour={tour} />}
    </section>
  );
}
