/** The ID of the lesson that the editor has opened as a preview, so that its exit leads back there. */
import { createStore } from 'zustand/vanilla';

export const previewedLesson = createStore<string | null>(() => null);
