import { ChevronLeft } from 'lucide-react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { podDisplayName } from '../../narration/decision/captions.ts';
import { schedulingCyclesOf } from '../../narration/decision/cycles.ts';
import { usePodStep } from '../../scene/pod-scene.tsx';
import { closeOnCanvas } from '../../session/change-canvas.ts';
import { useAtPlayhead, useSession } from '../../session/hooks.ts';
import { XrayBody, XrayFrame } from '../frame/frame.tsx';
import css from '../xray.module.css';
import { DecisionTable } from './decision-table.tsx';
import { WhyNot } from './why-not.tsx';

interface DecisionDetailsProps {
  readonly pod: string;
  /** Leads back to the scene, if the table was opened from there. */
  readonly onScene?: () => void;
}

/** The player keeps the scene's steps while the table is open. The table leaves out what the user tries in What if. */
function SceneSteps({ pod }: { readonly pod: string }) {
  const t = useText();
  const step = usePodStep(pod);
  return step?.motion.kind === 'whatIf' ? <span>{t('decision.actual')}</span> : null;
}

/** A Pod's latest scheduling decision as a table. Before the first one begins, it shows that one. */
export function DecisionDetails({ pod, onScene }: DecisionDetailsProps) {
  const t = useText();
  const session = useSession();
  const decision = useAtPlayhead((trace, us) => {
    const cycles = schedulingCyclesOf(trace, pod);
    return (cycles.findLast((cycle) => cycle.decision.startedAtUs <= us) ?? cycles[0])?.decision;
  });
  const name = podDisplayName(pod.replace(/^pods\//, ''));
  const title = t('decision.title', { object: name });
  return (
    <XrayFrame id={pod} label={title}>
      <header className={css.head}>
        <Button
          icon={ChevronLeft}
          look="fill"
          onClick={onScene ?? (() => closeOnCanvas(session, 'decision'))}
        >
          {t(onScene ? 'decision.scene' : 'decision.map')}
        </Button>
        <h2 className="type-xray">{title}</h2>
        {onScene && <SceneSteps pod={pod} />}
      </header>
      <XrayBody>
        {decision ? (
          <>
            <DecisionTable decision={decision} />
            <WhyNot decision={decision} />
          </>
        ) : (
          <p>{t('decision.notYet', { pod: name })}</p>
        )}
      </XrayBody>
    </XrayFrame>
  );
}
