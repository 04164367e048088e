/** The Export dialog's first page: a figure of what is on screen, or of the latest command. */
import '../../../storage/export/texts.ts';
import { X } from 'lucide-react';
import { type ReactNode, useCallback, useMemo, useState } from 'react';
import type { Figure } from '../../../figure/figure.ts';
import { type Look, THEMES } from '../../../figure/svg-document.ts';
import { Button, IconButton } from '../../../kit/button.tsx';
import { type Locale, useText } from '../../../kit/i18n.ts';
import { Sheet } from '../../../kit/sheet.tsx';
import { SegmentedControl, type TabEntry } from '../../../kit/tabs.tsx';
import { draw } from './draw.ts';
import css from './figure-dialog.module.css';
import { FigureResult } from './figure-result.tsx';
import { FormatList } from './format-list.tsx';
import { type Format, offersOf } from './offers.ts';
import type { ExportedRun } from './rerun.ts';
import { useLink } from './use-link.ts';
import { useResult } from '../../../widgets/use-result.ts';

const LANGUAGES: readonly Locale[] = ['en', 'zh-CN'];

/** The close button would open its tooltip, and Esc would then close only that. */
const takeFocus = (element: HTMLElement | null): void => element?.focus();

function Heading({ figure }: { readonly figure: Figure | undefined }) {
  return figure?.command ? <code>{figure.command}</code> : <span>{figure?.title}</span>;
}

interface SettingProps<Id extends string> {
  readonly label: string;
  readonly options: readonly TabEntry<Id>[];
  readonly value: Id;
  readonly isDisabled: boolean;
  readonly onChange: (id: Id) => void;
}

function Setting<Id extends string>({ isDisabled, ...control }: SettingProps<Id>) {
  return (
    <fieldset className={css.setting} disabled={isDisabled}>
      <legend>{control.label}</legend>
      <SegmentedControl {...control} />
    </fieldset>
  );
}

interface FigureDialogProps {
  /** Undefined until it is known what the export may hold. */
  readonly run: ExportedRun | undefined;
  /** The list of what it holds. */
  readonly children: ReactNode;
  /** Empty if the run is too long for a link, and undefined until that is known. */
  readonly shareLink: string | undefined;
  readonly onOthers: () => void;
  readonly onClose: () => void;
}

export function FigureDialog({ run, shareLink, onOthers, onClose, children }: FigureDialogProps) {
  const t = useText();
  const session = run?.session;
  const { value: offers, error } = useResult(
    useCallback(async () => session && offersOf(session), [session]),
  );
  const [chosen, setFormat] = useState<Format>();
  const [theme, setTheme] = useState<Look['theme']>('auto');
  const [language, setLanguage] = useState(t.locale);
  const format = chosen ?? offers?.initial ?? 'step';
  const subject = offers?.[format];
  const locale = subject?.locale ?? language;
  const choice = useMemo(
    () => subject && { subject, format, theme, locale },
    [subject, format, theme, locale],
  );
  const drawn = useResult(
    useCallback(async (signal: AbortSignal) => choice && draw(choice, signal), [choice]),
  );
  const link = useLink(run, offers?.mermaid?.action?.atUs, drawn.value?.choice, shareLink);
  return (
    <Sheet open bare title={t('takeHome.title')} onOpenChange={(open) => !open && onClose()}>
      <div ref={takeFocus} className={css.dialog} tabIndex={-1}>
        <div className={css.header}>
          <b aria-hidden>{t('takeHome.title')}</b>
          <Heading figure={subject?.figureIn(t)} />
          <IconButton icon={X} label={t('shell.close')} keyName="Esc" onClick={onClose} />
        </div>
        <div className={css.options}>
          <FormatList offers={offers} value={offers && format} onChange={setFormat} />
          <Setting
            label={t('takeHome.figure.theme')}
            options={THEMES.map((id) => ({ id, label: t(`takeHome.figure.theme.${id}`) }))}
            value={theme}
            isDisabled={format === 'mermaid'}
            onChange={setTheme}
          />
          <Setting
            label={t('shell.language')}
            options={LANGUAGES.map((id) => ({ id, label: t(`shell.language.${id}`) }))}
            value={locale}
            isDisabled={subject?.locale !== undefined}
            onChange={setLanguage}
          />
        </div>
        <FigureResult
          format={format}
          drawing={drawn.value}
          error={error ?? drawn.error}
          link={link}
          contents={children}
        >
          <Button look="quiet" className={css.others} disabled={!run} onClick={onOthers}>
            {t('takeHome.figure.others')}
          </Button>
        </FigureResult>
      </div>
    </Sheet>
  );
}
