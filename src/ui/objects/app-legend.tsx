import { groupBy } from '../../base/collections/group-by.ts';
import { type App, isWorkload } from '../../kube/relations/app.ts';
import { useText } from '../kit/i18n.ts';
import { useWidth } from '../kit/resize.ts';
import { useSession } from '../session/hooks.ts';
import { useAppColours } from '../widgets/objects/app-colour.ts';
import type { Measure } from './cards/card-size.ts';
import css from './objects-view.module.css';
import type { Scene } from './scene.ts';

/** The swatch and the padding of an entry. */
const ENTRY_EXTRA = 30;
const REST_WIDTH = 32;

/** How many entries to show. If some are left out, their count needs room too. */
function countThatFit(widths: readonly number[], room: number): number {
  let total = 0;
  const ends = widths.map((width) => (total += width));
  return total <= room ? widths.length : ends.filter((end) => end + REST_WIDTH <= room).length;
}

/** Clicking an app selects its workload, which also scrolls to it. */
export function AppLegend({ scene, measure }: { readonly scene: Scene; readonly measure: Measure }) {
  const t = useText();
  const session = useSession();
  const colours = useAppColours();
  const { ref, width } = useWidth<HTMLDivElement>(0);
  const apps = scene.lanes.flatMap(({ app }) => app ?? []);
  const namesakes = groupBy(apps, ({ name }) => name);
  const labelOf = ({ name, namespace }: App) =>
    namesakes.get(name)?.length === 1 ? name : `${namespace}/${name}`;
  const count = countThatFit(
    apps.map((app) => measure(labelOf(app), 'body') + ENTRY_EXTRA),
    width,
  );
  const rest = apps.slice(count);
  const select = ({ id }: App) => {
    const nodes = scene.cards.filter(({ lane }) => lane.id === id).map(({ members }) => members[0]);
    const top = nodes.find(({ object }) => object !== undefined && isWorkload(object));
    if (top !== undefined) session.select({ kind: top.kind === 'Pod' ? 'pod' : 'object', id: top.key });
  };
  return (
    <div ref={ref} className={css.apps} role="group" aria-label={t('objects.apps')}>
      {apps.slice(0, count).map((app) => (
        <button key={app.id} type="button" tabIndex={-1} onClick={() => select(app)}>
          <i style={{ background: colours(app) }} />
          {labelOf(app)}
        </button>
      ))}
      {count > 0 && rest.length > 0 && <span title={rest.map(labelOf).join(', ')}>+{rest.length}</span>}
    </div>
  );
}
