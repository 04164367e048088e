import { Undo2, X } from 'lucide-react';
import { useStore } from 'zustand';
import { useText } from '../../kit/i18n.ts';
import { previewedLesson } from '../../lesson-state/previewed-lesson.ts';
import { useSession } from '../../session/hooks.ts';
import { goTo } from '../../session/places/navigator.ts';
import { LessonExitSlot } from './lesson-slots.tsx';

/** Leads to the lesson list, or from a preview back to the editor. */
export function LessonExit({ id }: { readonly id: string }) {
  const t = useText();
  const session = useSession();
  const isPreview = useStore(previewedLesson) === id;
  const leave = async () => {
    const hasArrived = await goTo(session, { kind: isPreview ? 'playground' : 'learn' });
    if (!hasArrived || !isPreview) return;
    previewedLesson.setState(null);
    session.set({ overlay: 'lesson-maker' });
  };
  const Icon = isPreview ? Undo2 : X;
  return (
    <LessonExitSlot>
      <button type="button" onClick={() => void leave()}>
        <Icon size={16} strokeWidth={1.75} aria-hidden />
        {t(isPreview ? 'lessons.backToEditor' : 'lessons.leave')}
      </button>
    </LessonExitSlot>
  );
}
