import { Button } from '../../kit/button.tsx';
import type { TextCode } from '../../kit/i18n.ts';
import { useText } from '../../kit/i18n.ts';
import { Sheet } from '../../kit/sheet.tsx';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { type DeskCommand, deskCommands } from '../presenter/desk-commands.ts';
import { keyIdOf, printedKey, singleKeyOf } from '../presenter/desk-keys.ts';
import { isOnStage } from '../presenter/presenting.ts';
import '../presenter/texts.ts';
import { printedSign } from './keys.ts';
import { keyOf, nameOf } from './own-keys.ts';
import css from './palette.module.css';
import './texts.ts';
import { type KeyChooser, useKeyChoice } from './use-key-choice.ts';

/** What is printed on a key that stays, or the command whose single key stands there. */
type Key = string | { readonly of: string };
type Row = readonly [name: TextCode, ...keys: Key[]];

const ROWS: readonly Row[] = [
  ['shell.key.play', 'Space', { of: 'play' }],
  ['transport.keys.step', 'PgUp', 'PgDn', { of: 'step-forward' }],
  ['transport.keys.message', '←', '→'],
  ['shell.key.request', 'Ctrl ←', 'Ctrl →'],
  ['shell.key.bookmark', { of: 'bookmark-back' }, { of: 'bookmark-forward' }],
  ['transport.mark', { of: 'mark' }],
  ['transport.goto', { of: 'go-to' }],
  ['shell.key.ends', 'Home', 'End'],
  ['shell.key.speed', { of: 'slower' }, { of: 'faster' }],
  ['shell.key.depth', { of: 'depth-1' }, { of: 'depth-2' }, { of: 'depth-3' }],
  ['shell.present', { of: 'present' }],
  ['shell.blackout', { of: 'blackout' }],
  ['share.large', { of: 'code' }],
  ['shell.key.filter', { of: 'filter' }],
  ['shell.key.follow', { of: 'follow' }],
  ['shell.key.zoom', { of: 'zoom-in' }, { of: 'zoom-out' }, { of: 'fit' }],
  ['keys.move', 'Alt ← ↑ → ↓'],
  ['lessons.all', { of: 'lessons' }],
  ['shell.key.palette', 'Ctrl K'],
  ['shell.key.terminal', { of: 'terminal' }],
  ['shell.key.manifest', { of: 'manifest' }],
  ['shell.key.fault', { of: 'break' }],
  ['shell.key.heal', { of: 'heal' }],
  ['shell.key.undo', 'Ctrl Z', 'Ctrl Y'],
  ['shell.key.help', { of: 'shortcuts' }],
  ['shell.key.esc', 'Esc'],
];

/** Before a class the same keys may mean something else: B heals here, and blackens the screen there. */
const WHILE_PRESENTING = Object.values(deskCommands).map(
  (command: DeskCommand): Row => [
    command.name,
    ...command.keys.map((key) => (key === singleKeyOf(command) ? { of: keyIdOf(command) } : printedKey(key))),
  ],
);

function Keys({ rows, chooser }: { readonly rows: readonly Row[]; readonly chooser: KeyChooser }) {
  const t = useText();
  return (
    <dl className={css.keys}>
      {rows.map(([code, ...keys]) => (
        <div key={code}>
          <dt>{t(code)}</dt>
          <dd>
            {keys.map((key) =>
              typeof key === 'string' ? (
                <kbd key={key}>{key}</kbd>
              ) : (
                <SingleKey key={key.of} id={key.of} row={code} chooser={chooser} />
              ),
            )}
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
  readonly chooser: KeyChooser;
}

function SingleKey({ id, row, chooser }: SingleKeyProps) {
  const t = useText();
  const key = useSessionState((state) => printedSign(keyOf(id, state.ownKeys)));
  return (
    <button
      type="button"
      className={css.single}
      aria-label={t('keys.change', { name: t(nameOf(id)), key })}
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
  const isShown = useSessionState(isOnStage);
  const own = useSessionState((state) => state.ownKeys);
  const chooser = useKeyChoice(own);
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
        <Keys rows={ROWS} chooser={chooser} />
        <div>
          <h3 className={css.while}>{t('presenter.keys')}</h3>
          <Keys rows={WHILE_PRESENTING} chooser={chooser} />
        </div>
      </div>
    </Sheet>
  );
}
