"""Imports files of cards into a new Anki collection, one after the other, and prints what came of each, and then all answers. Then
imports the first file into a collection of each language whose owner last wrote cloze deletions, and prints what cards that made."""

import sys
import tempfile
import unicodedata
from pathlib import Path

import anki.lang
from anki.collection import Collection
from anki.import_export_pb2 import ImportCsvRequest


def load(collection, file):
    metadata = collection.get_csv_metadata(path=file, delimiter=None)
    return collection.import_csv(ImportCsvRequest(path=file, metadata=metadata)).log


def new_collection(folder):
    collection = Collection(str(Path(folder) / "collection.anki2"))
    # Whoever keeps their own notes in other imports still gets the new text of a card.
    collection.set_config("csvDuplicateResolution", 1)
    return collection


with tempfile.TemporaryDirectory() as folder:
    collection = new_collection(folder)
    for file in sys.argv[1:]:
        log = load(collection, file)
        print(f"{collection.note_count()} notes: {len(log.new)} new, {len(log.updated)} updated")
    for note in collection.find_notes(""):
        print(collection.get_note(note)["Back"])
    collection.close()

for _, language in anki.lang.langs:
    anki.lang.set_lang(language)
    with tempfile.TemporaryDirectory() as folder:
        collection = new_collection(folder)
        cloze = collection.models.by_name(collection.tr.notetypes_cloze_name())
        note = collection.new_note(cloze)
        note.fields[0] = "{{c1::Anything}}"
        collection.add_note(note, collection.decks.id("Default"))
        log = load(collection, sys.argv[1])
        basic = unicodedata.normalize("NFC", collection.tr.notetypes_basic_name())
        made = [collection.get_note(note.id.nid) for note in log.new]
        right = sum(len(note.cards()) == 1 and note.note_type()["name"] == basic and all(note.fields) for note in made)
        print(f"in {language}: {right} cards")
        collection.close()
