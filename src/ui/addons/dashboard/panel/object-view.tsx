import {
  ChevronLeft,
  FilePen,
  Lock,
  type LucideIcon,
  Scaling,
  ScrollText,
  SquareTerminal,
  Trash2,
} from 'lucide-react';
import { lazy, Suspense, useMemo, useState } from 'react';
import { outputObject, printYaml } from '../../../../kube/printers/yaml-json.ts';
import type { JsonObject } from '../../../../kube/json/value.ts';
import type { DashboardOperation, DashboardView } from '../../../../protocol/addons/dashboard.ts';
import { Button, IconButton } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import css from './dashboard.module.css';
import { OperationForm } from './operation-form.tsx';
import { useDashboardClick } from './use-dashboard.ts';

const EditForm = lazy(async () => ({ default: (await import('./edit-form.tsx')).EditForm }));

export const OPERATION_ICONS = {
  scale: Scaling,
  edit: FilePen,
  delete: Trash2,
  logs: ScrollText,
  exec: SquareTerminal,
} as const satisfies Partial<Record<DashboardOperation, LucideIcon>>;
export type ObjectOperation = keyof typeof OPERATION_ICONS;
const isObjectOperation = (deed: DashboardOperation): deed is ObjectOperation => deed in OPERATION_ICONS;

/** The list from which an object was opened: that of its namespace. */
const listOf = (on: string): string => on.split('/').slice(0, -1).join('/');

/** One object: what may be done with it, and how it is stored. */
export function DashboardObjectView({ view }: { readonly view: DashboardView }) {
  const t = useText();
  const click = useDashboardClick();
  const [chosen, setChosen] = useState<ObjectOperation | null>(null);
  const { on, object, access, output } = view;
  const text = useMemo(
    () => (object === null ? '' : printYaml(outputObject([object as JsonObject], false))),
    [object],
  );
  const close = () => setChosen(null);
  return (
    <>
      <div className={css.row}>
        <IconButton
          icon={ChevronLeft}
          size="small"
          label={t('dashboard.back')}
          onClick={() => click('list', listOf(on))}
        />
        <h2 className={css.title}>
          <bdi>{on.split('/').at(-1)}</bdi>
        </h2>
        {access.map(({ deed, isAllowed }) =>
          isObjectOperation(deed) ? (
            <Button
              key={deed}
              size="small"
              icon={isAllowed === false ? Lock : OPERATION_ICONS[deed]}
              className={isAllowed === false ? (css.forbidden ?? '') : ''}
              aria-pressed={chosen === deed}
              title={
                isAllowed === false
                  ? t('dashboard.forbidden', { what: t(`dashboard.do.${deed}`) })
                  : undefined
              }
              onClick={() => setChosen(chosen === deed ? null : deed)}
            >
              {t(`dashboard.do.${deed}`)}
            </Button>
          ) : null,
        )}
      </div>
      {chosen !== null && chosen !== 'edit' && (
        <OperationForm
          key={chosen}
          deed={chosen}
          view={view}
          onDone={chosen === 'exec' ? undefined : close}
        />
      )}
      {chosen === 'edit' && (
        <Suspense fallback={t('shell.loading')}>
          <EditForm view={view} text={text} onDone={close} />
        </Suspense>
      )}
      {output !== null && (
        <section aria-label={t('dashboard.output')}>
          <pre className={css.output}>
            <bdi>{output.text}</bdi>
          </pre>
        </section>
      )}
      {object === null ? (
        <p className={css.nothing}>{t('dashboard.gone')}</p>
      ) : (
        chosen !== 'edit' && (
          <pre className={css.yaml}>
            <bdi>{text}</bdi>
          </pre>
        )
      )}
    </>
  );
}
