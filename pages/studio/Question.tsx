// Asks before a change that may surprise. Enter and Escape keep the design.
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { Statements } from '../view/Sections.tsx';
import type { Designer } from './designer.ts';

export function Question({ designer }: { designer: Designer }): JSX.Element | null {
  const dialog = useRef<HTMLDialogElement>(null);
  const question = designer.question.value;
  useEffect(() => dialog.current?.showModal(), [question]);
  if (!question) return null;
  return (
    <dialog ref={dialog} class="notice question" aria-labelledby="question" onClose={({ currentTarget }) => { question.answer(currentTarget.returnValue === 'agreed'); }}>
      <p id="question"><b>{question.title}</b></p>
      <Statements rows={question.rows} />
      <p>Ctrl-Z undoes it, and the file changes only when you save.</p>
      <button type="button" autofocus onClick={() => dialog.current?.close('')}>Keep my design</button>
      <button type="button" onClick={() => dialog.current?.close('agreed')}>{question.action}</button>
    </dialog>
  );
}
