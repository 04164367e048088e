/** Opens the forms of an object or a component in place of the cluster. */
import { Eye } from 'lucide-react';
import { useCallback } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { showForm } from '../../narration/direction.ts';
import { withOverlay } from '../../session/canvas.ts';
import { useSession, useSessionState, useThrottledAtPlayhead } from '../../session/hooks.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { useTopology } from '../../canvas/input/use-topology.ts';
import { relatedForms } from '../../forms/related-forms.ts';
import { workloadKeyOf } from './app-gestures.ts';
import css from './menus.module.css';
import { isHandsOn } from '../../canvas/input/open-menu.ts';

interface FormChoice {
  readonly label: string;
  readonly open: () => void;
}

function useForms(key: string): readonly FormChoice[] {
  const t = useText();
  const session = useSession();
  const topology = useTopology();
  const read = useCallback(
    (trace: TraceWindow, us: number) =>
      relatedForms({ trace, t, topology, us }, key, workloadKeyOf(trace, us, key)),
    [t, topology, key],
  );
  return useThrottledAtPlayhead(read).map((form) => ({
    label: t(`form.${form.name}`),
    open() {
      session.select(null);
      const direction = showForm(form.name, form.key);
      session.set({
        canvas: withOverlay(session.state.canvas, { kind: 'form', direction }),
        menu: null,
        preview: null,
      });
    },
  }));
}

export function FormItems({ subject }: { readonly subject: string }) {
  const t = useText();
  const forms = useForms(subject);
  if (forms.length === 0) return null;
  return (
    <fieldset className={css.forms} aria-label={t('hands.show')}>
      <Eye size={18} aria-hidden />
      {forms.map(({ label, open }) => (
        <button key={label} type="button" className={css.item} onClick={open}>
          {label}
        </button>
      ))}
    </fieldset>
  );
}

/** For the inspector. */
export function FormButtons({ subject }: { readonly subject: string }) {
  const forms = useForms(subject);
  if (!useSessionState(isHandsOn)) return null;
  return forms.map(({ label, open }) => (
    <Button key={label} size="small" icon={Eye} onClick={open}>
      {label}
    </Button>
  ));
}
