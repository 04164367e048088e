/** System Pods are folded away until the user asks for them. */
import { memo } from 'react';
import { useText } from '../../kit/i18n.ts';
import { useObjects, useSession, useSessionState } from '../../session/hooks.ts';
import { isFoldable, podView } from '../../scene/cluster/model/pod-view.ts';
import css from './pod-slots.module.css';
import { useCanFoldSystem } from '../../scene/cluster/input/use-pods.ts';

/** Shows or hides the system Pods on all nodes. `count` is how many it stands for. */
export function SystemPodsToggle({
  count,
  isBrief = false,
}: {
  readonly count: number;
  readonly isBrief?: boolean;
}) {
  const t = useText();
  const session = useSession();
  const showSystem = useSessionState((state) => state.showSystem);
  if (!useCanFoldSystem() || count === 0) return null;
  return (
    <button
      type="button"
      className={css.systemToggle}
      title={t('canvas.system.hint')}
      onClick={(event) => {
        event.stopPropagation();
        session.set({ showSystem: !showSystem });
      }}
    >
      {t(`canvas.system.${showSystem ? 'hide' : 'show'}${isBrief ? '.brief' : ''}`, { n: count })}
    </button>
  );
}

/** The toggle for a whole cluster. */
export function AllSystemPodsToggle() {
  const pods = useObjects('pods/').filter(
    ({ key, object }) =>
      !key.startsWith('pods/default/') && isFoldable(podView(key, object, undefined, true)),
  );
  return <SystemPodsToggle count={pods.length} />;
}

/** Below the nodes at Story depth, unless a step's subjects need that place. */
export const SystemPodsNote = memo(function SystemPodsNote() {
  const hasSubjects = useSessionState(({ subjects }) => subjects.length > 0);
  if (hasSubjects) return null;
  return (
    <div className={css.systemNote}>
      <AllSystemPodsToggle />
    </div>
  );
});
