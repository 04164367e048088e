/** The actions of a node. */
import { ChevronLeft, CircleCheck, CircleMinus, Fence, LogOut, Plus, Power, Tag, X } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import type { Node } from '../../../kube/types/node.ts';
import { useText } from '../../kit/i18n.ts';
import { LITERAL_INPUT } from '../../kit/literal-input.ts';
import { useFaults, useObject, useThrottledAtPlayhead } from '../../session/hooks.ts';
import { markBox } from '../../shapes/nodes/marks.ts';
import { BoxView } from '../controls/box-view.tsx';
import { GestureButton, commandGesture } from '../controls/gesture-button.tsx';
import { GestureItem, MoreFaultsItem, PlainItem, type ActionsProps } from './items.tsx';
import css from './menus.module.css';
import { drainGestureAt, markGesture, pairError, powerGesture, removalsOf } from './node-gestures.ts';

const EFFECTS = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'] as const;
const EXAMPLES = { taint: 'gpu', label: 'disk=ssd' } as const;

function MarkForm({
  kind,
  node,
  onBack,
  onDone,
}: {
  readonly kind: keyof typeof EXAMPLES;
  readonly node: Node;
  readonly onBack: () => void;
  readonly onDone: () => void;
}) {
  const t = useText();
  const [typed, setTyped] = useState<string>(EXAMPLES[kind]);
  const pair = typed.trim();
  const error = pairError(pair);
  const form = useRef<HTMLDivElement>(null);
  useEffect(() => form.current?.querySelector('button')?.focus(), []);
  return (
    <div ref={form} className={css.actions}>
      <PlainItem icon={ChevronLeft} label={t(`hands.${kind}`)} onClick={onBack} />
      <input
        value={typed}
        aria-label={t('hands.pair')}
        aria-invalid={error !== undefined}
        {...LITERAL_INPUT}
        onChange={({ target }) => setTyped(target.value)}
        onKeyDown={({ key, nativeEvent }) =>
          key === 'Enter' &&
          !nativeEvent.isComposing &&
          form.current?.querySelector<HTMLElement>('input ~ button')?.click()
        }
      />
      {error !== undefined && (
        <p className={css.note} data-tone="bad" role="alert" title={error}>
          {t('hands.pair.invalid')}
        </p>
      )}
      {kind === 'label' ? (
        <GestureItem
          icon={Plus}
          label={t('hands.addLabel')}
          gesture={markGesture(node, pair)}
          onRun={onDone}
        />
      ) : (
        EFFECTS.map((effect) => (
          <GestureButton
            key={effect}
            className={`${css.item} ${css.effect}`}
            gesture={markGesture(node, pair, effect)}
            onRun={onDone}
          >
            {effect} <small>{t(`hands.effect.${effect}`)}</small>
          </GestureButton>
        ))
      )}
    </div>
  );
}

export function NodeActions({ subject, onDone, children }: ActionsProps) {
  const t = useText();
  const name = subject.slice('nodes/'.length);
  const node = useObject(subject)?.object as Node | undefined;
  const drain = useThrottledAtPlayhead((trace, us) => drainGestureAt(trace, us, name, t));
  const power = powerGesture(useFaults(), name, t);
  const [form, setForm] = useState<keyof typeof EXAMPLES>();
  if (node === undefined) return <p className={css.note}>{t('hands.gone')}</p>;
  if (form) return <MarkForm kind={form} node={node} onBack={() => setForm(undefined)} onDone={onDone} />;
  const [verb, isOff] = [
    node.spec.unschedulable ? 'uncordon' : 'cordon',
    power.action.kind === 'heal',
  ] as const;
  return (
    <div className={css.actions}>
      <h2>
        Node <code>{name}</code>
      </h2>
      <PlainItem icon={Fence} label={t('hands.taint')} onClick={() => setForm('taint')} />
      <PlainItem icon={Tag} label={t('hands.label')} onClick={() => setForm('label')} />
      {removalsOf(node).map(([mark, gesture]) => (
        <GestureButton
          key={mark.text}
          className={css.item}
          gesture={gesture}
          aria-label={t('hands.remove', { name: mark.text })}
          onRun={onDone}
          onKeyDown={({ key, currentTarget }) => key === 'Delete' && currentTarget.click()}
        >
          <X size={18} aria-hidden />
          <BoxView box={markBox(mark, 14, 152)} />
        </GestureButton>
      ))}
      <GestureItem
        icon={verb === 'cordon' ? CircleMinus : CircleCheck}
        label={t(`hands.${verb}`)}
        gesture={commandGesture(`kubectl ${verb} ${name}`)}
        onRun={onDone}
      />
      <GestureItem icon={LogOut} label={t('hands.drain')} gesture={drain} onRun={onDone} />
      {children}
      <hr />
      <GestureItem
        icon={Power}
        label={t(isOff ? 'hands.powerOn' : 'hands.powerOff')}
        gesture={power}
        onRun={onDone}
        isDestructive={!isOff}
      />
      <MoreFaultsItem target={{ kind: 'object', id: subject }} onDone={onDone} />
    </div>
  );
}
