import { Button } from '../../ui/kit/button.tsx';
import type { TextCode } from '../../ui/kit/i18n.ts';
import { useText } from '../../ui/kit/i18n.ts';
import { Sheet } from '../../ui/kit/sheet.tsx';
import { useSession, useSessionState } from '../../ui/session/hooks.ts';
import { type PresenterCommand, presenterCommands } from '../../ui/lecture/presenter/presenter-commands.ts';
import { keyIdOf, presenterKeyLabel, singleKeyOf } from '../../ui/lecture/presenter/presenter-keys.ts';
import { isPresentationLayout } from '../../ui/session/presenting.ts';
import '../../ui/lecture/presenter/texts.ts';
import { singleKeyLabel } from '../../ui/panels/commands/keys.ts';
import { isKeyAvailable } from './available-keys.ts';
import { boundKeyOf, commandNameOf } from './key-bindings.ts';
import css from './palette.module.css';
import './texts.ts';
import { type KeyRebinding, useKeyRebinding } from './use-key-rebinding.ts';

/** A key's label, or a command. The user can change a command's key unless it is `fixed`. */
type Key = string | { readonly of: string; readonly fixed?: string };
type Row = readonly [name: TextCode, ...keys: Key[]];

const ROWS: readonly Row[] = [
  ['shell.key.play', 'Space', { of: 'play' }],
  ['transport.keys.step', 'PgUp', 'PgDn', { of: 'step-forward' }],
  ['transport.keys.message', { of: 'hop-back', fixed: '←' }, '→'],
  ['shell.key.request', { of: 'request-back', fixed: 'Shift ←' }, 'Shift →'],
  ['shell.key.bookmark', { of: 'bookmark-back' }, { of: 'bookmark-forward' }],
  ['transport.mark', { of: 'mark' }],
  ['transport.goto', { of: 'go-to' }],
  ['shell.key.ends', { of: 'home', fixed: 'Home' }, 'End'],
  ['shell.key.speed', { of: 'slower' }, { of: 'faster' }],
  ['shell.key.mode', { of: 'mode' }],
  ['shell.key.view', { of: 'view' }],
  ['shell.key.evidence', { of: 'depth-1' }, { of: 'depth-2' }, { of: 'depth-3' }],
  ['shell.present', { of: 'present' }],
  ['shell.blackout', { of: 'blackout' }],
  ['share.large', { of: 'code' }],
  ['shell.key.filter', { of: 'filter' }],
  ['shell.key.follow', { of: 'follow' }],
  ['shell.key.zoom', { of: 'zoom-in' }, { of: 'zoom-out' }, { of: 'fit' }],
  ['lessons.all', { of: 'lessons' }],
  ['shell.key.palette', { of: 'palette', fixed: 'Ctrl K' }],
  ['shell.key.terminal', { of: 'terminal' }],
  ['shell.key.manifest', { of: 'manifest' }],
  ['shell.key.fault', { of: 'break' }],
  ['shell.key.heal', { of: 'heal' }],
  ['shell.key.undo', { of: 'undo', fixed: 'Ctrl Z' }, 'Ctrl Y'],
  ['shell.key.help', { of: 'shortcuts' }],
  ['shell.key.esc', { of: 'up', fixed: 'Esc' }],
];

const IN_FOCUSED_VIEW: readonly Row[] = [
  ['keys.scene.choose', '← ↑ → ↓', 'Enter'],
  ['keys.move', 'Alt ← ↑ → ↓'],
  ['keys.terminal.leave', 'Esc'],
  ['keys.terminal.scroll', 'Shift PgUp', 'Shift PgDn'],
  ['keys.editor.leave', 'Tab'],
];

/** Before a class the same keys may mean something else: B heals here, and blackens the screen there. */
const WHILE_PRESENTING = Object.values(presenterCommands).map(
  (command: PresenterCommand): Row => [
    command.name,
    ...command.keys.map((key) =>
      key === singleKeyOf(command) ? { of: keyIdOf(command) } : presenterKeyLabel(key),
    ),
  ],
);

function Keys({ rows, chooser }: { readonly rows: readonly Row[]; readonly chooser: KeyRebinding }) {
  const t = useText();
  return (
    <dl className={css.keys}>
      {rows.map(([code, ...keys]) => (
        <div key={code}>
          <dt>{t(code)}</dt>
          <dd>
            {keys.map((key) => {
              if (typeof key === 'string') return <kbd key={key}>{key}</kbd>;
              if (key.fixed !== undefined) return <kbd key={key.of}>{key.fixed}</kbd>;
              return <SingleKey key={key.of} id={key.of} row={code} chooser={chooser} />;
            })}
          </dd>
          {chooser.row === code && (
            <dd className={css.choice}>
              <span aria-hidden>{chooser.sentence}</span>
              {chooser.swap !== null && (
                <Button size="small" onClick={chooser.swap}>
                  {t('keys.swap')}
                </Button>
              )}
            </dd>
          )}
        </div>
      ))}
    </dl>
  );
}

interface SingleKeyProps {
  readonly id: string;
  readonly row: string;
  readonly chooser: KeyRebinding;
}

function SingleKey({ id, row, chooser }: SingleKeyProps) {
  const t = useText();
  const key = useSessionState((state) => singleKeyLabel(boundKeyOf(id, state.ownKeys)));
  return (
    <button
      type="button"
      className={css.single}
      aria-label={t('keys.change', { name: t(commandNameOf(id)), key })}
      aria-pressed={chooser.listensFor === id && chooser.row === row}
      onClick={() => chooser.begin(id, row)}
    >
      {key}
    </button>
  );
}

/** Every key in force; a single one is changed where it stands. */
export function Shortcuts() {
  const t = useText();
  const session = useSession();
  const open = useSessionState((state) => state.overlay === 'shortcuts');
  const isShown = useSessionState(isPresentationLayout);
  const own = useSessionState((state) => state.ownKeys);
  const canPresent = useSessionState((state) => isKeyAvailable('present', state));
  const rows = ROWS.filter(([, ...keys]) =>
    keys.every((key) => typeof key === 'string' || isKeyAvailable(key.of, session.state)),
  );
  const chooser = useKeyRebinding(own);
  const backToGiven = () => {
    chooser.end();
    session.set({ ownKeys: {} });
  };
  return (
    <Sheet
      open={open}
      title={t('shell.shortcuts')}
      onOpenChange={(now) => session.set({ overlay: now ? 'shortcuts' : null })}
    >
      <div className={css.how}>
        <p>{t('keys.how')}</p>
        <Button size="small" disabled={Object.keys(own).length === 0} onClick={backToGiven}>
          {t('keys.given')}
        </Button>
      </div>
      <p className="unseen" role="status">
        {chooser.sentence}
      </p>
      {/* What holds now stands first. */}
      <div className={isShown ? css.turned : undefined}>
        <div>
          <Keys rows={rows} chooser={chooser} />
          <h3 className={css.while}>{t('keys.focused')}</h3>
          <Keys rows={IN_FOCUSED_VIEW} chooser={chooser} />
        </div>
        {canPresent && (
          <div>
            <h3 className={css.while}>{t('presenter.keys')}</h3>
            <Keys rows={WHILE_PRESENTING} chooser={chooser} />
          </div>
        )}
      </div>
    </Sheet>
  );
}
