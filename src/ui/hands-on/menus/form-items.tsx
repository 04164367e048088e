/** Opens the forms of an object or a component in place of the cluster. */
import { ChevronDown, Eye } from 'lucide-react';
import { type ReactElement, useCallback } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { Menu } from '../../kit/menu.tsx';
import { showForm } from '../../narration/direction.ts';
import { withOverlay } from '../../session/canvas.ts';
import { useSession, useSessionState, useThrottledAtPlayhead } from '../../session/hooks.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { useTopology } from '../../canvas/input/use-topology.ts';
import { relatedForms } from '../../forms/related-forms.ts';
import { workloadKeyOf } from './app-gestures.ts';
import css from './menus.module.css';
import { isHandsOn } from '../../canvas/input/open-menu.ts';

const SHOWN_MAX = 2;
/** These keep their own button; the catalog's order would push them into the menu. */
const PREFERRED: ReadonlySet<string> = new Set(['rollout', 'probes']);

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
  const forms = useThrottledAtPlayhead(read).toSorted(
    (a, b) => Number(PREFERRED.has(b.name)) - Number(PREFERRED.has(a.name)),
  );
  return forms.map((form) => ({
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

function MoreForms({
  forms,
  children,
}: {
  readonly forms: readonly FormChoice[];
  readonly children: ReactElement;
}) {
  const t = useText();
  const lines = forms
    .slice(SHOWN_MAX)
    .map(({ label, open }) => ({ kind: 'item' as const, id: label, label, onSelect: open }));
  return lines.length === 0 ? null : (
    <Menu label={t('hands.show.more')} lines={lines}>
      {children}
    </Menu>
  );
}

export function FormItems({ subject }: { readonly subject: string }) {
  const t = useText();
  const forms = useForms(subject);
  if (forms.length === 0) return null;
  return (
    <fieldset className={css.forms} aria-label={t('hands.show')}>
      <Eye size={18} aria-hidden />
      {forms.slice(0, SHOWN_MAX).map(({ label, open }) => (
        <button key={label} type="button" className={css.item} onClick={open}>
          {label}
        </button>
      ))}
      <MoreForms forms={forms}>
        <button type="button" className={css.item}>
          {t('hands.show.more')}
          <ChevronDown size={14} aria-hidden />
        </button>
      </MoreForms>
    </fieldset>
  );
}

/** For the inspector. */
export function FormButtons({ subject }: { readonly subject: string }) {
  const t = useText();
  const forms = useForms(subject);
  if (!useSessionState(isHandsOn)) return null;
  return (
    <>
      {forms.slice(0, SHOWN_MAX).map(({ label, open }) => (
        <Button key={label} size="small" icon={Eye} onClick={open}>
          {label}
        </Button>
      ))}
      <MoreForms forms={forms}>
        <Button size="small" icon={ChevronDown}>
          {t('hands.show.more')}
        </Button>
      </MoreForms>
    </>
  );
}
