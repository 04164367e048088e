/** What is above the scheduler's card: the ways out, the other Pending Pods, and the folded control plane. */
import { ChevronLeft, Info } from 'lucide-react';
import { groupBy } from '../../../base/collections/group-by.ts';
import { appOf, isSystemObject } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { type Box, type Child, column, firstFitting, row } from '../../diagram/box.ts';
import type { Size } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import { Button, IconButton } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSize } from '../../kit/resize.ts';
import { closeOnCanvas, openOnCanvas } from '../../session/change-canvas.ts';
import { useObjects, useSession } from '../../session/hooks.ts';
import { DecisionButton } from '../../widgets/decision-button.tsx';
import { useAppColours } from '../../widgets/objects/app-colour.ts';
import { NO_SIZE, sizeOfRect } from '../../canvas/use-room.ts';
import { gateBox, GATES } from '../../shapes/control-plane/apiserver.ts';
import { centred, LINE, MEDIUM, panelSurface, surface } from '../../shapes/basics.ts';
import { titleBox } from '../../shapes/component.ts';
import { appSheet } from '../../shapes/control-plane/etcd.ts';
import { BoxView } from '../controls/box-view.tsx';
import { podNameOf } from '../fit/obstacles.ts';
import { ActionsButton } from '../menus/actions-menu.tsx';
import { isWaiting } from '../../canvas/input/open-menu.ts';
import css from './pending.module.css';

const OTHERS_MAX = 3;
const SHEETS_MAX = 7;

/** As much of it as fits. */
function planeBox(colours: readonly string[], { width, height }: Size): Box {
  const wire = centred({ grow: 1, height: 10 }, row({ grow: 1, width: 1.5, paint: surface(LINE) }));
  const panel = (id: 'etcd' | 'apiserver', name: string, content: Child) =>
    column(
      { gap: 6, padding: [8, 12], paint: panelSurface(false) },
      titleBox(id, name, false, MEDIUM),
      content,
    );
  const sheets = row(
    { gap: 5 },
    ...colours.slice(0, SHEETS_MAX).map((colour) => appSheet(colour, false, 18)),
  );
  const gates = row({ gap: 16, justify: 'centre' }, ...GATES.map((id) => gateBox(id, 'plain', 16)));
  return firstFitting([true, false, undefined], { height }, (isOpen) =>
    isOpen === undefined
      ? row({})
      : column(
          { width, height },
          panel('etcd', 'etcd', isOpen && sheets),
          wire,
          panel('apiserver', 'kube-apiserver', isOpen && gates),
          wire,
        ),
  );
}

function FoldedPlane({ colours }: { readonly colours: readonly string[] }) {
  const { ref, size } = useSize<HTMLDivElement, Size>(NO_SIZE, sizeOfRect);
  return (
    <div ref={ref} className={css.plane}>
      <BoxView box={planeBox(colours, size)} />
    </div>
  );
}

export function Navigation({ pod }: { readonly pod: string }) {
  const t = useText();
  const session = useSession();
  const colours = useAppColours();
  const pods = useObjects('pods/').map(({ key, object }) => ({ key, object: object as Pod }));
  const waiting = pods.filter(({ object }) => isWaiting(object));
  /* The next ones, so that clicking on reaches every Pod. */
  const others = [...waiting.filter(({ key }) => key > pod), ...waiting.filter(({ key }) => key < pod)];
  const apps = groupBy(
    pods.filter(({ object }) => !isSystemObject(object)),
    ({ object }) => colours(appOf(object)),
  );
  const inspect = () => {
    closeOnCanvas(session, 'pending');
    session.select({ kind: 'pod', id: pod });
  };
  return (
    <>
      <div className={css.buttons}>
        <Button icon={ChevronLeft} look="fill" onClick={() => closeOnCanvas(session, 'pending')}>
          {t('hands.back')}
        </Button>
        {pods.some(({ key }) => key === pod) && (
          <>
            <ActionsButton subject={pod} size="medium" />
            <IconButton icon={Info} look="plain" label={t('hands.details')} onClick={inspect} />
            <DecisionButton pod={pod} size="medium" isAtDecision />
          </>
        )}
      </div>
      {others.length > 0 && <p>{t('hands.alsoPending', { n: others.length })}</p>}
      {others.slice(0, OTHERS_MAX).map(({ key, object }) => (
        <Button
          key={key}
          look="quiet"
          size="small"
          className="mono"
          onClick={() => openOnCanvas(session, { kind: 'pending', pod: key })}
        >
          <BoxView box={appSheet(colours(appOf(object)), false)} /> {elide(podNameOf(key), 20)}
        </Button>
      ))}
      <FoldedPlane colours={[...apps.keys()]} />
    </>
  );
}
