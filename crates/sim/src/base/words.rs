//! Lists of words that files may use. Each list is written once, as a table: a variant, its word in files, and a sentence that
//! says what it means. Parsing, the reference in `docs`, the schema for editors and the command line's help follow from it.

/// Declares an enum from a table of its variants. A comment above a row says more to those who read the code. The table is the enum's `ALL`,
/// unless `as` gives it another name.
#[doc(hidden)]
#[macro_export]
macro_rules! words {
    (
        @ $table:ident
        $(#[doc = $about:literal])+
        $name:ident { $($(#[doc = $more:literal])* $variant:ident = $word:literal, $meaning:literal;)+ }
    ) => {
        $(#[doc = $about])+
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize, serde::Deserialize)]
        pub enum $name {
            $(#[doc = $meaning] $(#[doc = $more])* #[serde(rename = $word)] $variant,)+
        }

        impl $name {
            /// All variants in their order, each with its word in files and its meaning.
            pub const $table: [(&str, Self, &str); [$($word),+].len()] = [$(($word, Self::$variant, $meaning)),+];

            /// Its word in files.
            #[must_use]
            pub const fn word(self) -> &'static str {
                match self {
                    $(Self::$variant => $word,)+
                }
            }

            /// What it means, as a sentence.
            #[must_use]
            pub const fn meaning(self) -> &'static str {
                match self {
                    $(Self::$variant => $meaning,)+
                }
            }
        }
    };
    ($(#[doc = $about:literal])+ $name:ident as $table:ident { $($rows:tt)+ }) => {
        $crate::words! { @ $table $(#[doc = $about])+ $name { $($rows)+ } }
    };
    ($(#[doc = $about:literal])+ $name:ident { $($rows:tt)+ }) => {
        $crate::words! { @ ALL $(#[doc = $about])+ $name { $($rows)+ } }
    };
}
