import { Ellipsis, ScanSearch, Terminal, X } from 'lucide-react';
import type { PartId } from '../../../protocol/ids.ts';
import { Button, IconButton } from '../../kit/button.tsx';
import { type Translate, useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { setInside } from '../../session/change-canvas.ts';
import { DecisionButton } from '../../widgets/decision-button.tsx';
import { CommandButton } from '../../widgets/kubectl/command-button.tsx';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { openTerminal } from '../../session/open-terminal.ts';
import type { Selection } from '../../session/state.ts';
import { openSsh, sshCommand, sshMachineOf } from '../commands/ssh.ts';
import { applyFaultOption, FAULT_ICONS } from './fault-options.tsx';
import type { FaultOption, FaultContext } from './fault-option.ts';
import { faultGroups, defaultFaultOption } from './fault-targets.ts';
import { linkEndNames, isNodeKernel } from '../../narration/fault-labels.ts';
import { linkEndsOf, wireBetween } from './link-targets.ts';
import { showsStoryLayout } from '../../session/presenting.ts';
import css from './selection-sheet.module.css';
import { useFaultContext } from './use-fault-context.ts';
import { useSheetPosition } from '../../widgets/sheet-position/use-sheet-position.ts';
import { commandsOf } from '../../widgets/kubectl/command.ts';

/** What is selected, as the sheet on the map tells it. */
interface SelectionInfo {
  readonly kind: string;
  readonly name: string;
  /** One plain sentence on what it is for; empty where nobody has written one yet. */
  readonly does: string;
  /** What *Look inside* opens; empty where there is nothing to see. */
  readonly inside: PartId;
}

function kindDescription(t: Translate, kind: string): string {
  const code = [`words.part.${kind}`, `words.${kind}`].find(t.has);
  return code === undefined ? '' : t.say({ code });
}

function edgeInfo(edge: string, scene: FaultContext, t: Translate): SelectionInfo {
  const [a, b] = linkEndsOf(edge);
  const params = linkEndNames(a, b, scene.nameOf);
  const isNetwork = isNodeKernel(a) || isNodeKernel(b);
  const code = `fault.wire.${wireBetween(a, b, scene) || (isNetwork ? 'packet' : '')}`;
  const does = t.say({ code: t.has(code) ? code : 'fault.wire', params });
  return { kind: 'cut', name: `${params.a} ↔ ${params.b}`, does, inside: '' };
}

function selectionInfoOf(selection: Selection, scene: FaultContext, t: Translate): SelectionInfo | null {
  const { id } = selection;
  const name = id.split('/').at(-1) ?? id;
  switch (selection.kind) {
    case 'part': {
      const kind = scene.roster.find((entry) => entry.id === id)?.kind;
      return kind === undefined
        ? null
        : { kind, name: scene.nameOf(id), does: kindDescription(t, kind), inside: id };
    }
    case 'object': {
      if (!id.startsWith('nodes/')) return null;
      const kubelet = scene.roster.find((entry) => entry.kind === 'kubelet' && entry.machine === name);
      return { kind: 'node', name, does: kindDescription(t, 'node'), inside: kubelet?.id ?? '' };
    }
    case 'pod':
      return { kind: 'pod', name, does: kindDescription(t, 'pod'), inside: '' };
    case 'edge':
      return edgeInfo(id, scene, t);
    default:
      return null;
  }
}

/** The name stands beside the button: the verb is enough, where there is one without a name. */
function shortOptionLabel(t: Translate, option: FaultOption): string {
  const code = option.label.code.replace('fault.do.', 'fault.short.');
  return t.say(t.has(code) ? { code } : option.label);
}

/** What is selected, one sentence on what it is for, and what can be done with it. */
export function SelectionSheet(props: Pick<ChosenSheetProps, 'selection' | 'isDocked'>) {
  const t = useText();
  const scene = useFaultContext();
  const chosen = selectionInfoOf(props.selection, scene, t);
  return chosen === null ? null : <ChosenSheet {...props} chosen={chosen} scene={scene} />;
}

interface ChosenSheetProps {
  readonly selection: Selection;
  /** It is the inspector's footer, which has the name already. */
  readonly isDocked: boolean;
  readonly chosen: SelectionInfo;
  readonly scene: FaultContext;
}

function ChosenSheet({ selection, isDocked, chosen, scene }: ChosenSheetProps) {
  const t = useText();
  const session = useSession();
  const isStory = useSessionState(showsStoryLayout);
  const box = useSheetPosition(selection.id);
  const machine = sshMachineOf(selection, scene.roster);
  const likely = defaultFaultOption(faultGroups(selection, scene));
  const commands = [
    ...(likely === undefined ? [] : commandsOf([likely.action], t.say(likely.label))),
    ...(machine === '' ? [] : [{ title: t('shell.tab.terminal'), line: sshCommand(machine) }]),
  ];
  return (
    <section
      ref={isDocked ? undefined : box}
      className={isDocked ? css.docked : css.sheet}
      data-story={isStory}
      aria-label={t('fault.selected', { name: chosen.name })}
    >
      <PartIcon kind={chosen.kind} coloured />
      <h2>{chosen.name}</h2>
      <div className={css.acts}>
        {chosen.kind === 'kubectl' && (
          <Button icon={Terminal} onClick={() => openTerminal(session)}>
            {t('terminal.open')}
          </Button>
        )}
        {likely !== undefined && (
          <Button
            icon={FAULT_ICONS[likely.kind]}
            aria-label={t.say(likely.label)}
            onClick={() => applyFaultOption(session, likely)}
          >
            {shortOptionLabel(t, likely)}
          </Button>
        )}
        {chosen.inside !== '' && (
          <Button icon={ScanSearch} onClick={() => setInside(session, { part: chosen.inside })}>
            {t('fault.lookInside')}
          </Button>
        )}
        {chosen.kind === 'pod' && !isDocked && <DecisionButton pod={selection.id} size="medium" />}
        {machine !== '' && (
          <Button icon={Terminal} onClick={() => openSsh(session, machine)}>
            {t('shell.tab.terminal')}
          </Button>
        )}
        <CommandButton commands={commands} />
        <Button
          look="quiet"
          icon={Ellipsis}
          aria-haspopup="dialog"
          onClick={(event) => {
            const at = event.currentTarget.getBoundingClientRect();
            session.openFaultMenu(selection, at.left, at.bottom + 4);
          }}
        >
          {t('fault.more')}
        </Button>
      </div>
      <IconButton
        icon={X}
        label={t('fault.selected.close')}
        keyName="Esc"
        onClick={() => session.select(null)}
      />
      {chosen.does !== '' && <p>{chosen.does}</p>}
    </section>
  );
}
