import { ChevronLeft, ChevronRight, Search } from 'lucide-react';
import { useEffect, useMemo, useRef, useState } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { CommandFold } from '../../widgets/kubectl/command-button.tsx';
import { useSession } from '../../session/hooks.ts';
import {
  type FaultTarget,
  faultTargets,
  recommendedFaults,
  searchFaults,
  faultSearchText,
} from './fault-search.ts';
import { applyFaultOption, FaultOptionGroup } from './fault-options.tsx';
import type { FaultOption, FaultContext } from './fault-option.ts';
import css from './faults.module.css';
import { moveFocus, TargetMenu } from './target-menu.tsx';
import { useFaultContext } from './use-fault-context.ts';
import { commandsOf } from '../../widgets/kubectl/command.ts';

/** So many lines are shown; of the rest only the number. */
const LINES_MAX = 24;

/** Everything that can be broken, in one menu: what teaches most first, a search over all, then target by target. */
export function BreakMenu({ onDone }: { readonly onDone: () => void }) {
  const t = useText();
  const session = useSession();
  const now = useFaultContext();
  // The menu stays as it was when it opened, though time may go on.
  const [scene] = useState(now);
  const [text, setText] = useState('');
  const [target, setTarget] = useState<FaultTarget | null>(null);
  const input = useRef<HTMLInputElement>(null);
  const box = useRef<HTMLDivElement>(null);
  // Up and down lead from the field through all lines.
  useEffect(() => {
    const element = box.current;
    const move = (event: KeyboardEvent) => element !== null && moveFocus(event, element);
    element?.addEventListener('keydown', move);
    return () => element?.removeEventListener('keydown', move);
  }, [target]);
  useEffect(() => {
    const frame = requestAnimationFrame(() => input.current?.focus());
    return () => cancelAnimationFrame(frame);
  }, [target]);
  const choose = (option: FaultOption) => {
    onDone();
    applyFaultOption(session, option);
  };
  if (target !== null)
    return (
      <div role="group" aria-label={t('fault.break')}>
        <Button size="small" look="quiet" icon={ChevronLeft} onClick={() => setTarget(null)}>
          {t('fault.back')}
        </Button>
        <div className={css.breakList}>
          <TargetMenu target={target.selection} onDone={onDone} />
        </div>
      </div>
    );
  return (
    <div ref={box} role="group" aria-label={t('fault.break')}>
      <label className={css.search}>
        <Search size={16} strokeWidth={1.75} aria-hidden />
        <input
          ref={input}
          type="search"
          value={text}
          placeholder={t('fault.search')}
          aria-label={t('fault.search')}
          onChange={(event) => setText(event.target.value)}
          onKeyDown={(event) => {
            if (event.key !== 'Enter' || event.nativeEvent.isComposing) return;
            event.preventDefault();
            box.current?.querySelector('button')?.click();
          }}
        />
      </label>
      <div className={css.breakList}>
        {text.trim() === '' ? (
          <>
            <div role="menu" tabIndex={-1} aria-label={t('fault.likely')}>
              <FaultOptionGroup
                title={t('fault.likely')}
                options={recommendedFaults(scene)}
                onChoose={choose}
              />
            </div>
            <Targets scene={scene} onChoose={setTarget} />
          </>
        ) : (
          <Found scene={scene} text={text} onChoose={choose} />
        )}
      </div>
    </div>
  );
}

interface TargetsProps {
  readonly scene: FaultContext;
  readonly onChoose: (target: FaultTarget) => void;
}

function Targets({ scene, onChoose }: TargetsProps) {
  const t = useText();
  const all = useMemo(() => faultTargets(scene), [scene]);
  const shown = all.slice(0, LINES_MAX * 2);
  return (
    <div role="group" aria-label={t('fault.all')}>
      <div className={css.menuTitle}>{t('fault.all')}</div>
      {shown.map((target) => (
        <button
          key={`${target.selection.kind} ${target.selection.id}`}
          type="button"
          className={css.target}
          onClick={() => onChoose(target)}
        >
          <PartIcon kind={target.kind} size={14} coloured />
          <span>{target.name}</span>
          <ChevronRight size={14} strokeWidth={1.75} aria-hidden />
        </button>
      ))}
      <More n={all.length - shown.length} />
    </div>
  );
}

interface FoundProps {
  readonly scene: FaultContext;
  readonly text: string;
  readonly onChoose: (option: FaultOption) => void;
}

function Found({ scene, text, onChoose }: FoundProps) {
  const t = useText();
  const { found, total } = useMemo(
    () => searchFaults(scene, text, (option) => faultSearchText(option, t), LINES_MAX),
    [scene, text, t],
  );
  if (total === 0) return <p className={css.nothing}>{t('fault.search.none', { text: text.trim() })}</p>;
  const targets = [...new Set(found.map(({ target }) => target))];
  return (
    <>
      <div role="menu" tabIndex={-1} aria-label={t('fault.how')}>
        {targets.map((target) => (
          <FaultOptionGroup
            key={`${target.selection.kind} ${target.selection.id}`}
            title={target.name}
            options={found.filter((entry) => entry.target === target).map(({ option }) => option)}
            onChoose={onChoose}
          />
        ))}
        <More n={total - found.length} />
      </div>
      <CommandFold commands={commandsOf(found.map(({ option }) => option.action))} />
    </>
  );
}

function More({ n }: { readonly n: number }) {
  const t = useText();
  return n > 0 ? <p className={css.nothing}>{t('fault.search.more', { n })}</p> : null;
}
