/** The map button that opens the comparison of container runtimes. */
import { Columns4 } from 'lucide-react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { setInside } from '../../session/change-canvas.ts';
import { useSession } from '../../session/hooks.ts';
import css from './compare-runtimes-button.module.css';
import '../frame/texts.ts';

/** On the map of a world that shows them: leads to the ways from kubelets to containers. */
export function CompareRuntimesButton() {
  const t = useText();
  const session = useSession();
  return (
    <Button
      className={css.corner}
      icon={Columns4}
      title={t('xray.roads.open.why')}
      onClick={() => setInside(session, { part: 'runtimes' })}
    >
      {t('xray.roads.open')}
    </Button>
  );
}
